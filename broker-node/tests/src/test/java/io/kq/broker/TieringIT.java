package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.layout.SegmentName;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a tiered topic in a shared directory, on brokers 1 and 2 with voter 0. */
@Tag("heavy")
class TieringIT {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "t");
    private static final int RECORDS = 41;
    private static final int TRANSACTIONS = 4;
    private static final int TRANSACTION_RECORDS = 4;

    /** With the markers. */
    private static final int TRANSACTION_OFFSETS = TRANSACTIONS * (TRANSACTION_RECORDS + 1);

    @TempDir Path directory;

    @Test
    void aTopicIsUploadedMovedResumedAndEmptied() throws Exception {
        Files.createDirectories(directory.resolve("store"));
        try (InJvmNode voter = start(0);
                Admin admin = Admin.create(clientConfig(voter))) {
            String peers = "metadata.peers=0@" + voter.node().addresses().node();
            try (InJvmNode first = start(1, peers);
                    InJvmNode second = start(2, peers)) {
                Map<String, String> configs =
                        Map.of(
                                "remote.storage.enable",
                                "true",
                                "segment.bytes",
                                "4096",
                                "local.retention.ms",
                                "1");
                admin.createTopics(
                                List.of(new NewTopic("t", Map.of(0, List.of(1))).configs(configs)))
                        .all()
                        .get();
                produce(voter, 1);
                produce(voter, RECORDS - 1);
                eventually(
                        "only an empty segment is left",
                        () -> segments(1).equals(List.of((long) RECORDS)));
                assertThat(earliest(admin)).isZero();

                admin.alterPartitionReassignments(
                                Map.of(
                                        PARTITION,
                                        Optional.of(new NewPartitionReassignment(List.of(2)))))
                        .all()
                        .get();
                eventually("the first replica is deleted", () -> segments(1).isEmpty());
                assertThat(segments(2)).as("nothing was copied").isEmpty();
                assertThat(lastSequences(admin)).containsExactlyInAnyOrder(0, RECORDS - 2);
                assertThat(first.faults()).isEmpty();
                assertThat(second.faults()).isEmpty();
            }
            loseLogOf(2);
            try (InJvmNode second = start(2, peers)) {
                assertThat(earliest(admin)).isZero();
                assertThat(lastSequences(admin)).containsExactlyInAnyOrder(0, RECORDS - 2);
                assertThat(produce(voter, 1)).as("continues the tier").isEqualTo(RECORDS);
                eventually(
                        "that record is only in the store too",
                        () -> segments(2).equals(List.of(RECORDS + 1L)));
                assertThat(endOfEpoch(second, 0))
                        .extracting(
                                EpochEndOffset::errorCode,
                                EpochEndOffset::leaderEpoch,
                                EpochEndOffset::endOffset)
                        .containsExactly((short) 0, 0, (long) RECORDS);

                admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(20)))
                        .all()
                        .get();
                assertThat(earliest(admin)).isEqualTo(20);
                eventually(
                        "the first object is deleted",
                        () ->
                                names("store/topics").stream()
                                        .noneMatch(name -> name.startsWith("0".repeat(20) + "-")));

                admin.deleteTopics(List.of("t")).all().get();
                eventually("the prefix is empty", () -> names("store/topics").isEmpty());
                assertThat(second.faults()).isEmpty();
            }
            assertThat(voter.faults()).isEmpty();
        }
    }

    @Test
    void transactionsSurviveAnOutageAndAreReadFromTheStoreUntilTheyExpire() throws Exception {
        Path obstacle =
                Files.createFile(
                        Files.createDirectories(directory.resolve("store")).resolve("topics"));
        try (InJvmNode node = start(0);
                Admin admin = Admin.create(clientConfig(node))) {
            Map<String, String> configs =
                    Map.of(
                            "remote.storage.enable",
                            "true",
                            "segment.bytes",
                            "4096",
                            "local.retention.ms",
                            "1");
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            List<String> committed = produceTransactions(node);
            assertThat(segments(0)).as("nothing can be uploaded").contains(0L);
            assertThat(consume(node, "read_committed", committed.size())).isEqualTo(committed);

            Files.delete(obstacle);
            eventually(
                    "only an empty segment is left",
                    () -> segments(0).equals(List.of((long) TRANSACTION_OFFSETS)));
            assertThat(consume(node, "read_committed", committed.size())).isEqualTo(committed);
            assertThat(consume(node, "read_uncommitted", 2 * committed.size()))
                    .hasSize(2 * committed.size())
                    .doesNotHaveDuplicates();

            configure(admin, Map.of("remote.log.copy.disable", "true", "local.retention.ms", "-2"));
            assertThat(consume(node, "read_committed", committed.size())).isEqualTo(committed);

            configure(admin, Map.of("retention.ms", "1"));
            eventually(
                    "the objects are deleted",
                    () -> names("store/topics").stream().noneMatch(n -> n.endsWith(".batches")));
            assertThat(earliest(admin)).isEqualTo(TRANSACTION_OFFSETS);
            assertThat(node.faults()).isEmpty();
        }
    }

    @Test
    void transactionsWhoseMarkersAreLostEndAsTheTierRecordedThem() throws Exception {
        Files.createDirectories(directory.resolve("store"));
        try (InJvmNode voter = start(0);
                Admin admin = Admin.create(clientConfig(voter))) {
            String peers = "metadata.peers=0@" + voter.node().addresses().node();
            try (InJvmNode broker = start(1, peers)) {
                NewTopic topic = new NewTopic("t", Map.of(0, List.of(1)));
                admin.createTopics(List.of(topic.configs(Map.of("remote.storage.enable", "true"))))
                        .all()
                        .get();
                // Nothing is uploaded from the open transaction on, so neither are the markers.
                try (Producer<String, String> committing = inTransaction(voter, "committed");
                        Producer<String, String> aborting = inTransaction(voter, "aborted")) {
                    inTransaction(voter, "open").close(Duration.ZERO);
                    committing.commitTransaction();
                    aborting.abortTransaction();
                }
                eventually(
                        "two records are uploaded",
                        () -> offset(admin, OffsetSpec.earliestPendingUpload()) == 2);
                assertThat(broker.faults()).isEmpty();
            }
            loseLogOf(1);
            try (InJvmNode broker = start(1, peers)) {
                produce(voter, 1);
                assertThat(consume(voter, "read_committed", 2)).containsExactly("committed", null);
                assertThat(broker.faults()).isEmpty();
            }
        }
    }

    /** As before metadata version 7, no change of the topic's configs tells the controller. */
    @Test
    void aTopicThatADefaultHasCompactedCannotBeTiered() throws Exception {
        Files.createDirectories(directory.resolve("store"));
        try (InJvmNode node = start(0, "log.cleaner.backoff.ms=100ms");
                Admin admin = Admin.create(clientConfig(node))) {
            ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
            admin.incrementalAlterConfigs(setting(cluster, Map.of("log.cleanup.policy", "compact")))
                    .all()
                    .get();
            Map<String, String> configs = Map.of("max.compaction.lag.ms", "100");
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            try (Producer<String, String> producer = producer(clientConfig(node))) {
                producer.send(new ProducerRecord<>("t", "key", "old")).get();
                producer.send(new ProducerRecord<>("t", "key", "new")).get();
            }
            eventually(
                    "the old record is removed",
                    () -> offset(admin, OffsetSpec.forTimestamp(0)) == 1);
            admin.incrementalAlterConfigs(setting(cluster, Map.of("log.cleanup.policy", "delete")))
                    .all()
                    .get();

            eventually(
                    "tiering is rejected",
                    () -> tieringRejection(admin).contains("has been compacted"));
            assertThat(node.faults()).isEmpty();
        }
    }

    /** Empty if tiering could be turned on. */
    private static String tieringRejection(Admin admin) throws InterruptedException {
        try {
            admin.incrementalAlterConfigs(
                            setting(TOPIC, Map.of("remote.storage.enable", "true")),
                            new AlterConfigsOptions().validateOnly(true))
                    .all()
                    .get();
            return "";
        } catch (ExecutionException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }

    /** It has written one record, whose key is its transactional id. */
    private static Producer<String, String> inTransaction(InJvmNode node, String id)
            throws InterruptedException, ExecutionException {
        Map<String, Object> config = new HashMap<>(clientConfig(node));
        config.put("transactional.id", id);
        config.put("transaction.timeout.ms", 600_000);
        Producer<String, String> producer = producer(config);
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("t", id, "value")).get();
        return producer;
    }

    private static Producer<String, String> producer(Map<String, Object> config) {
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private static EpochEndOffset endOfEpoch(InJvmNode leader, int epoch) {
        OffsetForLeaderEpochRequestData request =
                new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(
                        new OffsetForLeaderTopic()
                                .setTopic("t")
                                .setPartitions(
                                        List.of(
                                                new OffsetForLeaderPartition()
                                                        .setLeaderEpoch(epoch))));
        try (RawKafkaClient client =
                RawKafkaClient.connect(leader.node().addresses().client().port())) {
            return client.call(request, 4, OffsetForLeaderEpochResponseData.class)
                    .topics()
                    .find("t")
                    .partitions()
                    .get(0);
        }
    }

    /** Aborts every other transaction; each spans segments. Returns the committed keys. */
    private static List<String> produceTransactions(InJvmNode node)
            throws InterruptedException, ExecutionException {
        Map<String, Object> config = new HashMap<>(clientConfig(node));
        config.put("transactional.id", "tiered");
        List<String> committed = new ArrayList<>();
        try (Producer<String, String> producer = producer(config)) {
            producer.initTransactions();
            for (int transaction = 0; transaction < TRANSACTIONS; transaction++) {
                List<String> keys = new ArrayList<>();
                producer.beginTransaction();
                for (int i = 0; i < TRANSACTION_RECORDS; i++) {
                    String key = transaction + "-" + i;
                    producer.send(new ProducerRecord<>("t", key, "x".repeat(1500))).get();
                    keys.add(key);
                }
                if (transaction % 2 == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.addAll(keys);
                }
            }
        }
        return committed;
    }

    /** Returns at least so many keys, from offset 0. */
    private static List<String> consume(InJvmNode node, String isolation, int count) {
        Map<String, Object> config = new HashMap<>(clientConfig(node));
        config.put("isolation.level", isolation);
        config.put("auto.offset.reset", "none");
        config.put("fetch.max.wait.ms", 50);
        List<String> keys = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            eventually(
                    "the records are consumed",
                    () -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(one -> keys.add(one.key()));
                        return keys.size() >= count;
                    });
        }
        return keys;
    }

    private static void configure(Admin admin, Map<String, String> configs)
            throws InterruptedException, ExecutionException {
        admin.incrementalAlterConfigs(setting(TOPIC, configs)).all().get();
    }

    private static Map<ConfigResource, Collection<AlterConfigOp>> setting(
            ConfigResource resource, Map<String, String> configs) {
        List<AlterConfigOp> changes = new ArrayList<>();
        configs.forEach((key, value) ->
                changes.add(
                        new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        return Map.of(resource, changes);
    }

    private InJvmNode start(int id, String... more) {
        Stream<String> common =
                Stream.of(
                        "node.id=" + id,
                        "admin.listener=127.0.0.1:0",
                        "drain.timeout=1s",
                        "remote.storage.url=" + directory.resolve("store").toUri(),
                        "remote.upload.interval=100ms",
                        "remote.delete.delay=100ms",
                        "remote.deleted.topic.retention=100ms",
                        "log.retention.check.interval.ms=100ms");
        return InJvmNode.start(
                directory.resolve("node" + id),
                Stream.concat(common, Stream.of(more)).toArray(String[]::new));
    }

    private static Map<String, Object> clientConfig(InJvmNode node) {
        return Map.of("bootstrap.servers", node.node().addresses().client().toString());
    }

    /** Returns the last offset. */
    private static long produce(InJvmNode node, int count)
            throws InterruptedException, ExecutionException {
        try (Producer<String, String> producer = producer(clientConfig(node))) {
            long offset = -1;
            for (int i = 0; i < count; i++) {
                offset = producer.send(new ProducerRecord<>("t", "x".repeat(500))).get().offset();
            }
            return offset;
        }
    }

    private static long earliest(Admin admin) throws InterruptedException, ExecutionException {
        return offset(admin, OffsetSpec.earliest());
    }

    private static long offset(Admin admin, OffsetSpec spec)
            throws InterruptedException, ExecutionException {
        return admin.listOffsets(Map.of(PARTITION, spec)).partitionResult(PARTITION).get().offset();
    }

    private static List<Integer> lastSequences(Admin admin)
            throws InterruptedException, ExecutionException {
        earliest(admin); // Waits for the leader.
        return admin
                .describeProducers(List.of(PARTITION))
                .partitionResult(PARTITION)
                .get()
                .activeProducers()
                .stream()
                .map(ProducerState::lastSequence)
                .toList();
    }

    private void loseLogOf(int broker) {
        try (LogStore store =
                LogStore.open(
                        directory.resolve("node" + broker),
                        LogStoreConfig.defaults(),
                        Clock.system(),
                        (where, e) -> {})) {
            List.copyOf(store.partitions()).forEach(store::delete);
        }
    }

    private List<Long> segments(int broker) {
        return names("node" + broker).stream()
                .flatMap(name -> SegmentName.parse(name).stream())
                .map(SegmentName::baseOffset)
                .toList();
    }

    /** The files under a directory that changes meanwhile. */
    private List<String> names(String under) {
        while (true) {
            try (Stream<Path> files = Files.walk(directory.resolve(under))) {
                return files.filter(Files::isRegularFile)
                        .map(file -> file.getFileName().toString())
                        .toList();
            } catch (IOException | UncheckedIOException changed) {
                if (!Files.exists(directory.resolve(under))) {
                    return List.of();
                }
            }
        }
    }
}
