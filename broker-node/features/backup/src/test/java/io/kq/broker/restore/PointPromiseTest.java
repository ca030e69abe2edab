package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.backup.StoredPoints;
import io.kq.broker.backup.StoredPoints.Name;
import io.kq.broker.partition.TopicSettings;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.log.remote.ObjectStore;
import io.kq.metadata.image.BackupSettings;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.RandomSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What leaves the bucket and when, what the list says, and the repairs that seeds do not reach. */
@ExtendWith(QuietLog.class)
class PointPromiseTest {
    private static final Duration SETTLE = Duration.ofMinutes(30);

    @TempDir Path directory;

    private ModelCluster cluster(int createdAtLevel) {
        return new ModelCluster(directory, RandomSource.seeded(1), BackupBug.NONE, createdAtLevel);
    }

    private static TopicModel backedUp(
            ModelCluster cluster, String name, Map<String, String> configs)
            throws InterruptedException {
        TopicModel topic = cluster.create(name, configs);
        cluster.produce(topic, 10, Duration.ZERO);
        cluster.run(SETTLE);
        return topic;
    }

    /** Recent points are soon thinned out. This leaves one that stays for a day. */
    private static void passAnHour(ModelCluster cluster) throws InterruptedException {
        cluster.jump(Duration.ofHours(1));
        cluster.run(SETTLE);
    }

    private static String list(ModelCluster cluster) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PointChoice.list(cluster.node.bucket, new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void deletedRecordsStayAsLongAsTheListSaysAndNoLonger(String tiered) throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            Instant expiry = Instant.ofEpochMilli(cluster.now()).plus(Duration.ofHours(5));
            Map<String, String> configs =
                    Map.of("retention.ms", "18000000", "remote.storage.enable", tiered);
            TopicModel topic = backedUp(cluster, "orders", configs);
            TopicModel dropped = backedUp(cluster, "dropped", configs);
            cluster.deleteRecords(topic, 10);
            cluster.delete(dropped);
            passAnHour(cluster);
            assertThat(list(cluster)).contains(expiry + " (orders)");
            assertThat(cluster.objectsWith(topic, 0)).isNotEmpty();

            cluster.jump(Duration.ofMillis(expiry.toEpochMilli() - cluster.now()));
            cluster.run(SETTLE);
            assertThat(cluster.objectsWith(topic, 0)).isEmpty();
            cluster.jump(Duration.ofDays(1));
            cluster.run(SETTLE);
            assertThat(cluster.objectsWith(dropped, 0)).isEmpty();
            new PointOracle(cluster).checkAll();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastPointBeforeAMistakeIsNotThinnedOut(boolean byRetention) throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            StoredPoints points = new StoredPoints(cluster.node.bucket);
            TopicModel topic = backedUp(cluster, "orders", Map.of());
            cluster.produce(topic, 10, Duration.ZERO);
            cluster.run(Duration.ofMinutes(15));
            long mistakeMillis = cluster.now();
            if (byRetention) {
                cluster.configure(topic, "retention.ms", Optional.of("1000"));
            } else {
                cluster.deleteRecords(topic, 20);
            }
            cluster.run(SETTLE);
            Name last =
                    points.list().stream()
                            .filter(point -> point.takenAtMillis() <= mistakeMillis)
                            .findFirst()
                            .orElseThrow();
            cluster.run(SETTLE);
            cluster.replaceController();
            cluster.jump(Duration.ofDays(2));
            cluster.run(SETTLE);

            assertThat(cluster.startOf(topic)).isEqualTo(20);
            assertThat(points.list()).contains(last);
            new PointOracle(cluster).checkAll();

            cluster.jump(Duration.ofDays(6));
            cluster.run(SETTLE);
            assertThat(points.list()).doesNotContain(last);
        }
    }

    @Test
    void aPointKeepsTheJobsThatWaitedForTheirFirstWorker() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            cluster.queue.awaitsFirstWorker = true;
            cluster.configure(cluster.jobs, "retention.ms", Optional.of("600000"));
            cluster.produce(cluster.jobs, 10, Duration.ofHours(1));
            cluster.run(SETTLE);
            passAnHour(cluster);
            cluster.queue.awaitsFirstWorker = false;
            cluster.work();
            passAnHour(cluster);
            assertThat(cluster.startOf(cluster.jobs)).isEqualTo(10);
            assertThat(cluster.objectsWith(cluster.jobs, 0)).isNotEmpty();

            cluster.jump(Duration.ofDays(8));
            cluster.run(SETTLE);
            passAnHour(cluster);
            assertThat(cluster.objectsWith(cluster.jobs, 0)).isEmpty();
        }
    }

    @Test
    void retentionBySizeBoundsTheBucket() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            TopicModel topic = backedUp(cluster, "logs", Map.of("retention.bytes", "1500"));
            for (int i = 0; i < 40; i++) {
                cluster.produce(topic, 10, Duration.ZERO);
            }
            cluster.run(Duration.ofHours(1));
            assertThat(cluster.startOf(topic)).isGreaterThan(10);
            assertThat(cluster.objectsWith(topic, 0)).isEmpty();
        }
    }

    @Test
    void anUpgradedClusterErasesByDeleteRecordsUntilItOptsIn() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_4)) {
            TopicModel erased = backedUp(cluster, "erased", Map.of());
            TopicModel expired = backedUp(cluster, "expired", Map.of());
            TopicModel kept = backedUp(cluster, "kept", Map.of());
            passAnHour(cluster);
            cluster.deleteRecords(erased, 10);
            Runnable correction = cluster.configure(expired, "retention.ms", Optional.of("1000"));
            cluster.jump(Duration.ofMinutes(5));
            correction.run();
            cluster.setOffline(expired, false);
            cluster.run(SETTLE);
            passAnHour(cluster);
            assertThat(cluster.objectsWith(erased, 0)).isEmpty();
            assertThat(cluster.startOf(expired)).isEqualTo(10);
            assertThat(cluster.objectsWith(expired, 0)).isNotEmpty();

            cluster.setForBrokers(BackupSettings.KEEP_DELETED, "true");
            cluster.deleteRecords(kept, 10);
            passAnHour(cluster);
            assertThat(cluster.objectsWith(kept, 0)).isNotEmpty();
        }
    }

    @Test
    void aPointOutlivesTheLossOfItsManifestAfterAMistake() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            TopicModel topic = backedUp(cluster, "orders", Map.of());
            List<String> manifests =
                    cluster.node.bucket.keys().stream()
                            .filter(key -> key.endsWith(".manifest"))
                            .toList();
            cluster.deleteRecords(topic, 10);
            cluster.run(SETTLE);
            manifests.forEach(cluster.node.bucket::remove);
            passAnHour(cluster);
            new PointOracle(cluster).checkAll();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aLostObjectIsDamageUntilItsRecordsExpire(String tiered, boolean truncated)
            throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            long expiryMillis = cluster.now() + Duration.ofHours(5).toMillis();
            Map<String, String> configs =
                    Map.of("retention.ms", "18000000", "remote.storage.enable", tiered);
            TopicModel topic = backedUp(cluster, "orders", configs);
            passAnHour(cluster);
            MemoryObjectStore bucket = cluster.node.bucket;
            String key = cluster.objectsWith(topic, 0).get(0);
            String partition = key.substring(0, key.indexOf("/log/"));
            List<String> promised =
                    bucket.keys().stream().filter(one -> one.startsWith(partition)).toList();
            cluster.deleteRecords(topic, 10);
            topic.damagedUntilMillis = cluster.now();
            cluster.run(SETTLE);
            if (truncated) {
                bucket.overwrite(key, new byte[10]);
            } else {
                bucket.remove(key);
            }
            passAnHour(cluster);
            new PointOracle(cluster).checkAll();

            cluster.jump(Duration.ofMillis(expiryMillis - cluster.now()));
            cluster.run(SETTLE);
            assertThat(bucket.keys()).doesNotContainAnyElementsOf(promised);
            topic.damagedUntilMillis = 0;
            new PointOracle(cluster).checkAll();
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 18000000", "true, 18000000", "false, -1"})
    void anObjectThatIsLostWithItsManifestsIsNotTakenForExpired(String tiered, long retention)
            throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            Map<String, String> configs =
                    Map.of("retention.ms", "" + retention, "remote.storage.enable", tiered);
            TopicModel topic = backedUp(cluster, "orders", configs);
            passAnHour(cluster);
            MemoryObjectStore bucket = cluster.node.bucket;
            String key = cluster.objectsWith(topic, 0).get(0);
            String partition = key.substring(0, key.indexOf("/log/"));
            List<String> promised =
                    bucket.keys().stream().filter(one -> one.startsWith(partition)).toList();
            cluster.deleteRecords(topic, 10);
            topic.damagedUntilMillis = cluster.now();
            cluster.produce(topic, 10, Duration.ZERO);
            cluster.run(SETTLE);
            for (String one : bucket.keys()) {
                if (promised.contains(one) || listsObject(bucket, one, key)) {
                    bucket.remove(one);
                }
            }
            new PointOracle(cluster).checkAll();

            // A sweep must not turn the loss into an expiry.
            cluster.produce(topic, 10, Duration.ZERO);
            passAnHour(cluster);
            new PointOracle(cluster).checkAll();

            if (retention >= 0) {
                cluster.jump(Duration.ofMillis(retention));
                cluster.run(SETTLE);
                topic.damagedUntilMillis = 0;
                new PointOracle(cluster).checkAll();
            }
        }
    }

    private static boolean listsObject(MemoryObjectStore bucket, String key, String objectKey) {
        return key.endsWith(".manifest")
                && new String(bucket.bytes(key), UTF_8)
                        .contains(objectKey.substring(objectKey.lastIndexOf('/') + 1));
    }

    @Test
    void aFlippedBitIsReportedUntilItIsRepairedInEveryPoint() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            TopicModel topic = backedUp(cluster, "orders", Map.of());
            MemoryObjectStore bucket = cluster.node.bucket;
            String key = cluster.objectsWith(topic, 0).get(0);
            byte[] bytes = bucket.bytes(key);
            bytes[100] ^= 1;
            bucket.overwrite(key, bytes);
            bucket.faults((request, asked) ->
                    request == ObjectStore.Request.PUT && asked.equals(key)
                            ? MemoryObjectStore.Fault.FAIL
                            : MemoryObjectStore.Fault.NONE);
            // The producer expires, so the new footer needs padding.
            cluster.jump(Duration.ofDays(2));
            assertThat(cluster.node.tiering.copyProblems())
                    .singleElement()
                    .asString()
                    .contains(key);

            bucket.faults(MemoryObjectStore.Faults.NONE);
            cluster.run(SETTLE);
            assertThat(cluster.node.tiering.copyProblems()).isEmpty();
            assertThat(bucket.bytes(key)).hasSameSizeAs(bytes).isNotEqualTo(bytes);
            new PointOracle(cluster).checkAll();
        }
    }

    @Test
    void aCutThatCompactionHasOvertakenBecomesNoCompletePoint() throws Exception {
        compactDuringAnOutage(BackupBug.NONE);
        assertThatThrownBy(() -> compactDuringAnOutage(BackupBug.CUTS_NEVER_EXPIRE))
                .hasMessageContaining("keeps its records");
    }

    @Test
    void compactionThatOnlyANodesFileSetsGoesOnAndSpoilsNoPoint() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            cluster.node.registry.configure(
                    new TopicSettings(Map.of(TopicConfig.CLEANUP_POLICY, "compact")));
            TopicModel topic = cluster.create("state", Map.of());
            topic.configs.put("cleanup.policy", "compact");
            topic.wasCompacted = true;
            cluster.produce(topic, 10, Duration.ZERO);
            cluster.run(SETTLE);
            cluster.node.bucket.faults((request, key) -> MemoryObjectStore.Fault.FAIL);
            cluster.replaceController();
            for (int i = 0; i < 2; i++) {
                cluster.produce(topic, 30, Duration.ZERO);
                cluster.run(SETTLE);
            }
            assertThat(cluster.node.read("state")).hasSize(6);

            cluster.node.bucket.faults(MemoryObjectStore.Faults.NONE);
            cluster.run(SETTLE);
            new PointOracle(cluster).checkAll();
            assertThat(cluster.node.read("state")).hasSize(6);
        }
    }

    private void compactDuringAnOutage(BackupBug bug) throws Exception {
        try (ModelCluster cluster =
                new ModelCluster(
                        directory.resolve(bug.name()),
                        RandomSource.seeded(1),
                        bug,
                        FeatureLevel.METADATA_0_5)) {
            TopicModel topic = backedUp(cluster, "state", Map.of("cleanup.policy", "compact"));
            cluster.node.bucket.faults((request, key) -> MemoryObjectStore.Fault.FAIL);
            cluster.replaceController();
            for (int i = 0; i < 2; i++) {
                cluster.produce(topic, 30, Duration.ZERO);
                cluster.run(SETTLE);
            }
            assertThat(cluster.node.read("state")).hasSize(6);

            cluster.node.bucket.faults(MemoryObjectStore.Faults.NONE);
            cluster.run(SETTLE);
            new PointOracle(cluster).checkAll();
        }
    }

    @Test
    void pointsGoOnWithoutAnOfflinePartitionAndNameIt() throws Exception {
        try (ModelCluster cluster = cluster(FeatureLevel.METADATA_0_5)) {
            TopicModel scratch = backedUp(cluster, "scratch", Map.of());
            StoredPoints points = new StoredPoints(cluster.node.bucket);
            cluster.produce(scratch, 1, Duration.ZERO);
            cluster.setOffline(scratch, true);
            cluster.jump(ModelCluster.TICK);
            Name whole = points.list().get(0);
            cluster.run(Duration.ofHours(2));

            assertThat(list(cluster).lines().toList().get(1)).endsWith("partial (scratch)");
            assertThat(points.firstWithAllPartitions(points.list())).contains(whole);
        }
    }
}
