package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.record.BatchRecord;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A purge erases its records within the documented time, and no others. */
@ExtendWith(QuietLog.class)
class RecordPurgeTest {
    private static final Duration DEADLINE = Duration.ofMinutes(15);

    private ModelCluster cluster;
    private MemoryObjectStore bucket;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster =
                new ModelCluster(
                        directory,
                        RandomSource.seeded(1),
                        BackupBug.NONE,
                        FeatureLevel.METADATA_0_6);
        bucket = cluster.node.bucket;
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "false, 5", "false, 19", "true, 3", "true, 15"})
    void erasesRecordsThatShareAnObjectOrABatchWithLaterOnes(String tiered, long end)
            throws Exception {
        TopicModel orders = twoObjects(Map.of("remote.storage.enable", tiered));

        purgeTo(orders, end);
        cluster.run(DEADLINE);

        assertErased(orders);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void finishesAfterTheTopicIsDeleted(int ticks) throws Exception {
        TopicModel orders = twoObjects(Map.of());

        purgeTo(orders, 13);
        cluster.run(ModelCluster.TICK.multipliedBy(ticks));
        cluster.delete(orders);
        cluster.run(DEADLINE);
        assertErased(orders);

        cluster.undelete(orders);
        cluster.run(DEADLINE);
        assertThat(cluster.node.read("orders"))
                .map(BatchRecord::offset)
                .isEqualTo(LongStream.range(13, 20).boxed().toList());
        assertThat(cluster.node.tiering.copyProblems()).isEmpty();
    }

    @Test
    void aSecondPurgeTrimsTheSameObjectAgain() throws Exception {
        TopicModel orders = twoObjects(Map.of());
        for (long end : new long[] {2, 7}) {
            purgeTo(orders, end);
            cluster.run(DEADLINE);
            assertErased(orders);
        }
    }

    @Test
    void erasesTheCopiesThatOnlyOlderPointsOfACompactedTopicList() throws Exception {
        TopicModel state = twoObjects(Map.of("cleanup.policy", "compact"));
        cluster.jump(Duration.ofHours(2));
        cluster.run(Duration.ofHours(1));
        assertThat(cluster.objectsWith(state, 19)).hasSizeGreaterThan(1);

        purgeTo(state, 18);
        cluster.run(DEADLINE);

        assertErased(state);
    }

    @Test
    void aLaterUploadDoesNotBringThemBack() throws Exception {
        TopicModel orders = twoObjects(Map.of());
        bucket.faults((request, key) -> key.endsWith(".batches") ? Fault.FAIL : Fault.NONE);
        cluster.produce(orders, 5, Duration.ZERO);
        purgeTo(orders, 22);
        bucket.faults(MemoryObjectStore.Faults.NONE);
        cluster.run(DEADLINE);

        assertErased(orders);
    }

    @Test
    void healthNamesADamagedObjectThatCannotBeTrimmed() throws Exception {
        TopicModel orders = twoObjects(Map.of("remote.storage.enable", "true"));
        String key = cluster.objectsWith(orders, 19).get(0);
        byte[] bytes = bucket.bytes(key);
        bytes[100] ^= 1;
        bucket.overwrite(key, bytes);

        purgeTo(orders, 13);
        cluster.run(DEADLINE);
        assertThat(cluster.objectsWith(orders, 9)).isEmpty();
        assertThat(cluster.node.tiering.copyProblems())
                .singleElement()
                .asString()
                .contains("purged records stay in " + key);

        purgeTo(orders, 20);
        cluster.run(DEADLINE.multipliedBy(2));
        assertThat(cluster.purgedOffsetsInBucket(orders)).isEmpty();
        assertThat(cluster.node.tiering.copyProblems()).isEmpty();
    }

    /** Each has two batches of five records, and a point lists them that stays for a day. */
    private TopicModel twoObjects(Map<String, String> configs) throws InterruptedException {
        TopicModel topic = cluster.create("orders", configs);
        for (int object = 0; object < 2; object++) {
            cluster.produce(topic, 5, Duration.ZERO);
            cluster.produce(topic, 5, Duration.ZERO);
            cluster.run(DEADLINE);
        }
        cluster.jump(Duration.ofHours(1));
        cluster.run(DEADLINE);
        return topic;
    }

    private void purgeTo(TopicModel topic, long endOffset) throws InterruptedException {
        cluster.deleteRecords(topic, endOffset);
        cluster.purge(topic);
    }

    private void assertErased(TopicModel topic) throws IOException {
        assertThat(cluster.purgedOffsetsInBucket(topic)).isEmpty();
        assertThat(cluster.objectsWith(topic, topic.purgedEnd)).isNotEmpty();
        new PointOracle(cluster).checkAll();
    }
}
