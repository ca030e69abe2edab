package io.kq.broker.kafka.transaction;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica returns on a volume snapshot that lacks what compaction has removed since. */
@Tag("slow")
class RestoredReplicaIT {

    private static final String TOPIC = "state";
    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact", "delete.retention.ms", "1");

    @TempDir private Path directory;

    @Test
    void anAbortedRecordStaysHiddenAlthoughCompactionHasRemovedItsMarker() throws Exception {
        Path volume = directory.resolve("node-1");
        Path snapshot = directory.resolve("snapshot");
        try (KafkaCluster cluster = KafkaCluster.start(directory, 2, "log.cleaner.backoff.ms=1s");
                Admin admin = cluster.admin()) {
            TransactionalClients clients = new TransactionalClients(cluster);
            eventually(
                    "both brokers are up", () -> admin.describeCluster().nodes().get().size() == 2);
            NewTopic topic = new NewTopic(TOPIC, Map.of(0, List.of(0, 1), 1, List.of(0, 1)));
            admin.createTopics(List.of(topic.configs(COMPACTED))).all().get();
            try (var producer = clients.producer("writer", 600_000)) {
                begin(producer, "aborted");
                cluster.stopNode(1);
                copy(volume, snapshot);
                cluster.startNode(1);
                producer.abortTransaction();
                begin(producer, "committed");
                producer.commitTransaction();
            }
            compactAtOnce(admin);
            eventually(
                    "the leader has removed the abort marker",
                    () ->
                            anyFileFromOffset0(
                                    directory.resolve("node-0"),
                                    file -> RecordBatchHeader.read(file, 0).replacesMarker()));

            cluster.stopNode(1);
            Files.move(volume, directory.resolve("lost"));
            Files.move(snapshot, volume);
            cluster.startNode(1);
            moveToNode1(admin);

            assertThat(clients.readCommitted(TOPIC)).containsExactly("committed");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedKeyStaysDeletedAlthoughCompactionHasRemovedItsTombstone(boolean fromBackup)
            throws Exception {
        Path volume = directory.resolve("node-1");
        Path snapshot = directory.resolve("snapshot");
        Path store = Files.createDirectories(directory.resolve("store"));
        try (KafkaCluster cluster =
                        KafkaCluster.start(
                                directory,
                                2,
                                "log.cleaner.backoff.ms=100",
                                "remote.storage.url=" + store.toUri(),
                                "remote.backup.enable=" + fromBackup,
                                "remote.upload.interval=100ms",
                                "remote.backup.interval=500ms");
                Admin admin = cluster.admin()) {
            eventually(
                    "both brokers are up", () -> admin.describeCluster().nodes().get().size() == 2);
            List<Integer> replicas = fromBackup ? List.of(1) : List.of(0, 1);
            NewTopic topic = new NewTopic(TOPIC, Map.of(0, replicas, 1, replicas));
            admin.createTopics(List.of(topic.configs(COMPACTED))).all().get();
            send(cluster, "deleted", "deleted");
            cluster.stopNode(1);
            copy(volume, snapshot);
            cluster.startNode(1);
            send(cluster, "deleted", null);
            send(cluster, "kept", "kept");
            compactAtOnce(admin);
            eventually(
                    "the value and its tombstone are gone",
                    () ->
                            anyFileFromOffset0(
                                    fromBackup ? store : directory.resolve("node-0"),
                                    RestoredReplicaIT::hasOnlyTheKeptKey));

            cluster.stopNode(1);
            Files.move(volume, directory.resolve("lost"));
            Files.move(snapshot, volume);
            cluster.startNode(1);
            moveToNode1(admin);

            assertThat(new TransactionalClients(cluster).readCommitted(TOPIC))
                    .containsExactly("kept");
        }
    }

    private static void send(KafkaCluster cluster, String key, @Nullable String value)
            throws Exception {
        try (var producer = cluster.producer(Map.of("enable.idempotence", false))) {
            byte[] bytes = value == null ? null : value.getBytes(UTF_8);
            producer.send(new ProducerRecord<>(TOPIC, 0, key.getBytes(UTF_8), bytes)).get();
        }
    }

    private static void begin(KafkaProducer<byte[], byte[]> producer, String text)
            throws Exception {
        byte[] bytes = text.getBytes(UTF_8);
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, 0, bytes, bytes)).get();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        to.resolve(from.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void compactAtOnce(Admin admin) throws Exception {
        AlterConfigOp lag =
                new AlterConfigOp(
                        new ConfigEntry("max.compaction.lag.ms", "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC), List.of(lag)))
                .all()
                .get();
    }

    private static boolean hasOnlyTheKeptKey(ByteBuffer file) {
        String text = UTF_8.decode(file).toString();
        return text.contains("kept") && !text.contains("deleted");
    }

    /** Tests each rewritten segment or uploaded object that starts there. */
    private static boolean anyFileFromOffset0(Path root, Predicate<ByteBuffer> wanted)
            throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().matches("0+(\\.\\d+\\.log|-.*\\.batches)")
                        && wanted.test(ByteBuffer.wrap(Files.readAllBytes(file)))) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException | UncheckedIOException replacedMeanwhile) {
            return false;
        }
    }

    private static void moveToNode1(Admin admin) throws Exception {
        admin.alterPartitionReassignments(
                        Map.of(
                                new TopicPartition(TOPIC, 0),
                                Optional.of(new NewPartitionReassignment(List.of(1)))))
                .all()
                .get();
        eventually("node 1 has the only replica", () -> replicas(admin).equals(List.of(1)));
    }

    private static List<Integer> replicas(Admin admin) throws Exception {
        var topics = admin.describeTopics(List.of(TOPIC)).allTopicNames().get();
        return topics.values().iterator().next().partitions().get(0).replicas().stream()
                .map(Node::id)
                .toList();
    }
}
