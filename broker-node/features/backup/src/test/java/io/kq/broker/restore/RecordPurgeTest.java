package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.tiering.ManifestRebuild;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.MemoryObjectStore.Fault;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.metadata.decision.KeptTopicDecisions;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A purge erases its records within the documented time, and names those that stay. */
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

    @Test
    void isRefusedUntilTheFormerTopicOfThatNameIsPurged() throws Exception {
        cluster.delete(twoObjects(Map.of()));
        TopicModel orders = twoObjects(Map.of());
        cluster.deleteRecords(orders, 20);

        assertRefused(orders, "kq topics purge orders");
        assertThat(cluster.purge(orders, /* force= */ true))
                .singleElement()
                .asString()
                .contains("deleted topic or copy 'orders'");

        cluster.node.metadata.decide((image, turn) ->
                KeptTopicDecisions.purge(new PurgeTopic("orders", Optional.empty()), image));
        assertThat(cluster.purge(orders, /* force= */ false)).isEmpty();
        cluster.run(DEADLINE);
        assertThat(cluster.purgedOffsetsInBucket(orders)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"orders-old, Topic 'orders-old'", "secret, A topic that you may not describe"})
    void isRefusedWhilePointsHaveAFormerTopicThatLivesUnderAnotherName(String name, String named)
            throws Exception {
        cluster.delete(twoObjects(Map.of()));
        cluster.undeleteAs("orders", name);
        TopicModel orders = twoObjects(Map.of());

        assertRefused(orders, named + " was restored from 'orders'");
    }

    @Test
    void anUnrelatedRestoredTopicIsNoObstacle() throws Exception {
        TopicModel other = cluster.create("other", Map.of());
        cluster.produce(other, 5, Duration.ZERO);
        TopicModel orders = twoObjects(Map.of());
        cluster.delete(other);
        cluster.undelete(other);

        assertThat(cluster.purge(orders, /* force= */ false)).isEmpty();
    }

    @Test
    void isRefusedForACompactedTopicUnlessAllItsRecordsAreDeleted() throws Exception {
        TopicModel state = twoObjects(Map.of("cleanup.policy", "compact"));
        assertRefused(state, "tombstoned");

        cluster.deleteRecords(state, 20);
        assertThat(cluster.purge(state, /* force= */ false)).isEmpty();
        cluster.run(DEADLINE);
        assertThat(cluster.purgedOffsetsInBucket(state)).isEmpty();
    }

    @Test
    void coversTheCopyFromBeforeTheBackupWasTurnedOff() throws Exception {
        TopicModel orders = twoObjects(Map.of());
        long before = cluster.now();
        cluster.configure(orders, "remote.backup.enable", Optional.of("false"));

        purgeTo(orders, 13);

        PointTopic point = PointTopic.find(bucket, "orders", before);
        assertThat(point.point().tiers().pointers().get(cluster.node.metadata.id("orders")))
                .returns(13L, TierPointer::startOffset);
        cluster.run(DEADLINE);
        assertThat(cluster.purgedOffsetsInBucket(orders)).isEmpty();
    }

    @Test
    void namesTheOldVersionsOfTheBucket() throws Exception {
        TopicModel orders = twoObjects(Map.of());
        bucket.keepVersions();

        assertThat(cluster.purge(orders, /* force= */ false))
                .singleElement()
                .asString()
                .contains("old versions", "Object Lock");
    }

    @Test
    void aRebuildPrefersTheWholeObjectToItsTrimmedCopyIfItNeedsIt() throws Exception {
        TopicModel orders = twoObjects(Map.of());
        TopicIdPartition id = cluster.node.metadata.id("orders");
        TierPointer before = cluster.node.metadata.image().tiers().pointer(id).orElseThrow();
        String key = cluster.objectsWith(orders, 0).get(0);
        byte[] whole = bucket.bytes(key);
        purgeTo(orders, 3);
        cluster.run(DEADLINE);
        bucket.overwrite(key, whole);

        for (long start : new long[] {0, 3}) {
            Manifest rebuilt =
                    ManifestRebuild.run(
                            bucket, TierKeys.of(id, before), "orders", before.startingAt(start));
            assertThat(rebuilt.entries()).map(TierEntry::baseOffset).containsExactly(start, 10L);
            assertThat(rebuilt.entries()).noneMatch(TierEntry::isHole);
        }
    }

    private void assertRefused(TopicModel topic, String reason) throws IOException {
        assertThatThrownBy(() -> cluster.purge(topic, /* force= */ false))
                .isInstanceOf(RejectedException.class)
                .hasMessageContainingAll("Nothing was purged", reason);
        assertThat(bucket.listAll("purges/")).isEmpty();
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
