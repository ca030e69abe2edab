package io.kq.broker.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.RandomSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaders report the objects that a bucket's lifecycle rules have made unreadable. */
@ExtendWith(QuietLog.class)
class ArchivedObjectsTest {
    private static final Duration AUDIT = Duration.ofMinutes(75);
    private static final Map<String, String> ONLY_REMOTE =
            Map.of("remote.storage.enable", "true", "local.retention.ms", "1");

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
    @ValueSource(strings = {"true", "false"})
    void anObjectWhoseRecordsTheLeaderNoLongerHasIsReported(String backsUp) throws Exception {
        List<String> keys = upload(ONLY_REMOTE, 3);
        cluster.setForBrokers(TierMode.BACKUP_SETTING, backsUp);
        assertThat(cluster.node.leader("orders").log().logStartOffset()).isEqualTo(3);

        assertReportedWhileArchived(keys.subList(0, 1));

        bucket.remove(keys.get(1));
        cluster.jump(Duration.ofDays(1));
        cluster.run(AUDIT);
        assertThat(cluster.node.tiering.copyProblems())
                .singleElement()
                .asString()
                .contains(keys.get(1), "missing");
    }

    @Test
    void aReadableOldestObjectHidesNoOther() throws Exception {
        List<String> keys = upload(Map.of(), 8);
        bucket.makeCold(keys.get(0), false);

        assertReportedWhileArchived(keys.subList(1, 8));
    }

    @Test
    void laterPassesReachTheObjectsThatOneCannotProbe() throws Exception {
        List<String> keys = upload(ONLY_REMOTE, 50);
        keys.forEach(key -> bucket.makeCold(key, false));

        assertReportedWhileArchived(keys.subList(45, 46));
    }

    @Test
    void aRefusedDownloadIsReported() throws Exception {
        List<String> keys = upload(Map.of(), 2);
        // The probes of the first pass see only readable objects.
        bucket.faults((request, key) -> {
            if (key.equals(keys.get(1))) {
                bucket.makeCold(key, true);
            }
            return MemoryObjectStore.Fault.NONE;
        });
        for (int i = 0; i < 100 && bucket.archival(keys.get(1)).isEmpty(); i++) {
            cluster.jump(ModelCluster.TICK);
        }

        assertThat(cluster.node.tiering.copyProblems())
                .singleElement()
                .asString()
                .contains(keys.get(1));
    }

    /** Returns the keys of so many objects, each with one record. */
    private List<String> upload(Map<String, String> configs, int count) throws Exception {
        TopicModel topic = cluster.create("orders", configs);
        List<String> keys = new ArrayList<>();
        for (int offset = 0; offset < count; offset++) {
            cluster.produce(topic, 1, Duration.ZERO);
            cluster.run(Duration.ofMinutes(15));
            keys.add(cluster.objectsWith(topic, offset).get(0));
        }
        cluster.run(AUDIT);
        assertThat(cluster.node.tiering.copyProblems()).isEmpty();
        return keys;
    }

    private void assertReportedWhileArchived(List<String> keys) throws Exception {
        keys.forEach(key -> bucket.makeCold(key, true));
        for (int i = 0; i < 3; i++) {
            cluster.run(AUDIT.multipliedBy(2));
            assertThat(cluster.node.tiering.copyProblems())
                    .singleElement()
                    .asString()
                    .contains("is archived");
        }

        keys.forEach(key -> bucket.makeCold(key, false));
        cluster.run(AUDIT);
        assertThat(cluster.node.tiering.copyProblems()).isEmpty();
    }
}
