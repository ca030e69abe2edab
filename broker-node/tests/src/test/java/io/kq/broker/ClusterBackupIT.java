package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.kq.broker.backup.CutSource.RecordKey;
import io.kq.broker.backup.RunningCluster.FirstKey;
import io.kq.broker.backup.StoredPoints;
import io.kq.broker.rpc.backup.GrpcRecordKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with {@code remote.backup.enable} loses its disk. */
@Tag("slow")
class ClusterBackupIT {

    private static final Map<String, String> COMPACTED =
            Map.of(
                    "cleanup.policy",
                    "compact",
                    "max.compaction.lag.ms",
                    "100",
                    "delete.retention.ms",
                    "1");
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final ConfigResource CLUSTER =
            new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final String STALE = "restore_point_stale";

    @TempDir Path directory;

    @Test
    void anOlderPointHasWhatWasCompactedAndDeletedSince() throws Exception {
        try (BackedUpNode node = new BackedUpNode(directory)) {
            String before;
            StoredPoints.Name point;

            try (Admin admin = node.admin();
                    KafkaProducer<String, String> producer =
                            node.producer(Map.of("transactional.id", "t"))) {
                create(admin, "input", Map.of("retention.ms", "-1"));
                create(admin, "state", COMPACTED);
                create(admin, "tiered", Map.of("remote.storage.enable", "true"));
                create(admin, "scratch", Map.of("remote.backup.enable", "false"));
                producer.initTransactions();
                commit(producer, "first", 1);
                node.awaitPoint();
                point = new StoredPoints(node.store()).list().get(0);
                // Of the points of one hour, only the first outlasts the next ten.
                for (StoredPoints.Name older : new StoredPoints(node.store()).list()) {
                    if (older.number() < point.number()) {
                        node.store().delete(older.key());
                    }
                }
                before = Instant.ofEpochMilli(point.takenAtMillis()).toString();
                commit(producer, "second", 3);
                admin.deleteRecords(Map.of(INPUT, RecordsToDelete.beforeOffset(2))).all().get();
            }
            eventually(
                    "the compacted log is copied too",
                    () -> node.objectsWith("second").size() > 3 && node.read("state").size() == 1);
            node.awaitPoint();
            assertThat(node.points().getUnprotectedTopicsList()).containsExactly("scratch");
            assertThat(node.health()).contains("topics_unprotected", "scratch");

            assertThatThrownBy(() -> node.restore("--at", "2020-01-01"))
                    .hasMessageContaining("the oldest restore point");

            assertThat(node.command("restore --from-bucket --list-points")).contains(before);
            assertThat(node.restore("--at", before))
                    .contains("restore point " + before, "left out", "without records: scratch");
            node.start();
            assertRestored(node, "0 key=first", 1);
            node.awaitPoint();

            String later = Instant.ofEpochMilli(newestOfFormerOwner(node)).toString();
            node.restore("--at", later);
            node.start();
            assertRestored(node, "2 key=second", 3);
            assertThat(node.read("input")).containsExactly("2 key=second");
            node.stop();
            assertThat(node.command("verify --read-all")).contains("can be restored");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%d", "[\"copied\",{\"row\":%d}]"})
    void aConnectorThatWritesACompactedTopicSkipsNothing(String keys) throws Exception {
        try (BackedUpNode node = new BackedUpNode(directory)) {
            try (Admin admin = node.admin();
                    KafkaProducer<String, String> producer = node.producer(Map.of())) {
                create(admin, "table", Map.of("cleanup.policy", "compact"));
                create(admin, "progress", Map.of("cleanup.policy", "compact"));
                String offsetKey = "[\"shop\",{\"table\":\"orders\"}]";
                producer.send(new ProducerRecord<>("table", keys.formatted(0), "row")).get();
                producer.send(new ProducerRecord<>("progress", offsetKey, "1")).get();

                node.awaitPoint();
                FutureTask<?> point = new FutureTask<>(node::awaitPoint, true);
                new Thread(point).start();
                for (int row = 1; !point.isDone(); row++) {
                    producer.send(new ProducerRecord<>("table", keys.formatted(row), "row")).get();
                    producer.send(new ProducerRecord<>("progress", offsetKey, "" + (row + 1)))
                            .get();
                }
                point.get();
            }
            node.restore();
            node.start();

            List<String> progress = node.read("progress");
            String position = progress.get(progress.size() - 1).replaceFirst(".*=", "");
            assertThat(node.read("table")).hasSizeGreaterThanOrEqualTo(Integer.parseInt(position));
        }
    }

    @Test
    void theCutReadsTheKeysOfAbortedRecordsAndTombstonesAndPassesMarkers() throws Exception {
        try (BackedUpNode node = new BackedUpNode(directory);
                Admin admin = node.admin();
                KafkaProducer<String, String> producer =
                        node.producer(
                                Map.of(
                                        "transactional.id", "connector",
                                        "max.request.size", "8000000"))) {
            create(
                    admin,
                    "progress",
                    Map.of("cleanup.policy", "compact", "max.message.bytes", "8000000"));
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("progress", "aborted", "1")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("progress", "deleted", null)).get();
            producer.send(new ProducerRecord<>("progress", "large", "x".repeat(5 << 20))).get();

            assertThat(firstKey(node, 0).key()).contains(new RecordKey("aborted", true));
            FirstKey marker = firstKey(node, 1);
            assertThat(marker.nextOffset()).isGreaterThan(1);
            assertThat(marker.key()).isIn(Optional.empty(), firstKey(node, 2).key());
            assertThat(firstKey(node, 2).key()).contains(new RecordKey("deleted", true));
            assertThat(firstKey(node, 3).key()).contains(new RecordKey("", false));
        }
    }

    private static FirstKey firstKey(BackedUpNode node, long offset) throws Exception {
        ManagedChannel channel =
                Grpc.newChannelBuilder(node.nodeAddress(), InsecureChannelCredentials.create())
                        .build();
        try {
            return new GrpcRecordKeys(0, id -> Optional.of(channel))
                    .read(0, new io.kq.protocol.TopicPartition("progress", 0), offset)
                    .get();
        } finally {
            channel.shutdownNow();
        }
    }

    private static long newestOfFormerOwner(BackedUpNode node) {
        String owner = node.points().getPoints(0).getClusterId();
        return node.points().getPointsList().stream()
                .filter(point -> !point.getClusterId().equals(owner))
                .findFirst()
                .orElseThrow()
                .getTakenAtMs();
    }

    private static void assertRestored(BackedUpNode node, String last, long position)
            throws Exception {
        for (String topic : List.of("input", "state", "tiered")) {
            assertThat(node.read(topic)).as(topic).endsWith(last);
        }
        try (Admin admin = node.admin()) {
            assertThat(admin.listConsumerGroupOffsets("app").partitionsToOffsetAndMetadata().get())
                    .extractingByKey(INPUT)
                    .extracting(OffsetAndMetadata::offset)
                    .isEqualTo(position);
        }
    }

    @Test
    void aDeletedKeyLeavesTheBucketAndDoesNotReturn() throws Exception {
        try (BackedUpNode node =
                new BackedUpNode(
                        directory, "remote.backup.retention=1s", "log.cleanup.policy=compact")) {
            try (Admin admin = node.admin();
                    KafkaProducer<String, String> producer = node.producer(Map.of())) {
                create(admin, "state", COMPACTED);
                create(admin, "large", Map.of());
                create(admin, "scratch", Map.of());
                producer.send(new ProducerRecord<>("scratch", "forgotten", "too")).get();
                node.awaitPoint();
                alter(
                        admin,
                        new ConfigResource(ConfigResource.Type.TOPIC, "scratch"),
                        AlterConfigOp.OpType.SET);
                producer.send(new ProducerRecord<>("state", "forgotten", "secret")).get();
                producer.send(new ProducerRecord<>("state", "kept", "value")).get();

                eventually("it is uploaded", () -> !node.objectsWith("secret").isEmpty());
                producer.send(new ProducerRecord<>("state", "forgotten", null)).get();
                eventually(
                        "the key has left the bucket",
                        Duration.ofMinutes(1),
                        () -> node.objectsWith("forgotten").isEmpty());
                for (int i = 0; i < 6; i++) {
                    producer.send(new ProducerRecord<>("large", "k", "x".repeat(900_000))).get();
                }
            }
            node.awaitPoint();

            node.stop();
            assertThat(
                            new String(
                                    node.store()
                                            .get(
                                                    new StoredPoints(node.store())
                                                            .list()
                                                            .get(0)
                                                            .key()),
                                    UTF_8))
                    .contains("setting all log.cleanup.policy compact");
            node.restore();
            String lost = node.objectsWith("xxxx").get(0);
            Path object = directory.resolve("store").resolve(lost);
            node.restore("--all-records");
            Files.move(object, directory.resolve("aside"));
            node.start();
            eventually("health names the object", () -> node.health().contains(lost));
            assertOnlyCopyStays(node, "large");
            // Without a point of its own, the age runs from the node's first look at the store.
            eventually("the points are listed", () -> node.points().getPointsCount() > 0);
            assertThat(node.health()).doesNotContain(STALE);
            node.advanceWallClock(Duration.ofMinutes(6));
            eventually("health misses the points", () -> node.health().contains(STALE));
            Files.move(directory.resolve("aside"), object);
            eventually("points resume", () -> !node.health().contains(STALE));

            assertThat(node.read("state")).containsExactly("1 kept=value");
            assertThat(node.read("large").size()).isEqualTo(6);
            turnOff(node);
            assertThat(node.read("state")).containsExactly("1 kept=value");
        }
    }

    private static void assertOnlyCopyStays(BackedUpNode node, String topic) {
        try (Admin admin = node.admin()) {
            for (ConfigResource resource :
                    List.of(CLUSTER, new ConfigResource(ConfigResource.Type.TOPIC, topic))) {
                assertThatThrownBy(() -> alter(admin, resource, AlterConfigOp.OpType.SET))
                        .hasMessageContaining("could delete the only copy");
            }
        }
    }

    private static void turnOff(BackedUpNode node) throws Exception {
        try (Admin admin = node.admin()) {
            assertThatThrownBy(() -> alter(admin, CLUSTER, AlterConfigOp.OpType.DELETE))
                    .hasMessageContaining("would delete the continuous backup");
            alter(admin, CLUSTER, AlterConfigOp.OpType.SET);
        }
        assertThat(node.points().getBackupEnabled()).isFalse();
    }

    private static void alter(Admin admin, ConfigResource resource, AlterConfigOp.OpType type)
            throws Exception {
        admin.incrementalAlterConfigs(
                        Map.of(
                                resource,
                                List.of(
                                        new AlterConfigOp(
                                                new ConfigEntry("remote.backup.enable", "false"),
                                                type))))
                .all()
                .get();
    }

    private static void create(Admin admin, String topic, Map<String, String> configs)
            throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs))).all().get();
    }

    @SuppressWarnings("removal") // Only this constructor names a group without joining it.
    private static void commit(KafkaProducer<String, String> producer, String value, long position)
            throws Exception {
        producer.beginTransaction();
        for (String topic : List.of("input", "state", "tiered")) {
            producer.send(new ProducerRecord<>(topic, "key", value)).get();
        }
        producer.sendOffsetsToTransaction(
                Map.of(INPUT, new OffsetAndMetadata(position)), new ConsumerGroupMetadata("app"));
        producer.commitTransaction();
    }
}
