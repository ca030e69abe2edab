package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.runtime.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Broker 1 becomes a partition's only replica, and commits a record of an old leader epoch. Broker
 * 2 was removed while it was down, and has a later leader's record at the same offset.
 */
class RemovedReplicaIT {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final List<String> COMMITTED = List.of("replicated", "committed late");

    private Path directory;
    private InJvmNode voter;
    private Map<String, Object> config;
    private Admin admin;

    @BeforeEach
    void shrinkToOneReplica(@TempDir Path temporary) throws Exception {
        directory = temporary;
        voter = InJvmNode.start(directory.resolve("0"));
        config = Map.of("bootstrap.servers", voter.address().toString());
        admin = Admin.create(config);
        InJvmNode removed = startBroker(2);
        try {
            try (InJvmNode _ = startBroker(1)) {
                NewTopic topic = new NewTopic(PARTITION.topic(), Map.of(0, List.of(1, 2)));
                admin.createTopics(List.of(topic)).all().get();
                produce("replicated");
            }
            // Broker 2 now leads, in epoch 1.
            try (InJvmNode _ = startBroker(1)) {
                eventually("both are in sync", () -> describe().isr().size() == 2);
                removed.close();
                reassign(List.of(1));
                eventually("one replica is left", () -> describe().replicas().size() == 1);
            }
        } finally {
            removed.close();
        }
        appendUnreplicated(1, 0, "committed late");
        appendUnreplicated(2, 1, "never committed");
    }

    @AfterEach
    void stop() {
        admin.close();
        voter.close();
        assertThat(voter.faults()).isEmpty();
    }

    @Test
    void theRemovedReplicaLosesTheElectionWhenItReturns() throws Exception {
        readFromBrokerOne();

        assertThat(readAfterBrokerTwoReturns()).isEqualTo(COMMITTED);
    }

    @Test
    void aCleanRestartSavesNoFurtherMark() throws Exception {
        // Release 0.5.0 had no checkpoint entry for a single replica.
        deleteFromBrokerOne("replication-checkpoint");
        readFromBrokerOne();
        Path mark = filesOfBrokerOne("history").getFirst();
        String firstEpochs = Files.readString(mark);

        readFromBrokerOne();

        assertThat(mark).hasContent(firstEpochs);
    }

    private void readFromBrokerOne() {
        try (InJvmNode single = startBroker(1)) {
            assertThat(read()).isEqualTo(COMMITTED);
            assertThat(single.faults()).isEmpty();
        }
    }

    /** Broker 1 restarts uncleanly and without its checkpoint, as after a cluster restore. */
    private List<String> readAfterBrokerTwoReturns() throws Exception {
        reassign(List.of(1, 2));
        deleteFromBrokerOne("broker-epoch");
        deleteFromBrokerOne("replication-checkpoint");
        try (InJvmNode single = startBroker(1);
                InJvmNode removed = startBroker(2)) {
            eventually("both are in sync", () -> describe().isr().size() == 2);
            List<String> values = read();
            assertThat(single.faults()).isEmpty();
            assertThat(removed.faults()).isEmpty();
            return values;
        }
    }

    /** Adds a record to a stopped broker's log, as if it had led and stopped before a fetch. */
    private void appendUnreplicated(int broker, int leaderEpoch, String value) {
        long now = System.currentTimeMillis();
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        batch.append(now, null, value.getBytes(UTF_8));
        try (LogStore store =
                LogStore.open(
                        dataOf(broker), LogStoreConfig.defaults(), Clock.system(), (_, _) -> {})) {
            PartitionLog log =
                    store.open(
                            store.partitions().iterator().next(),
                            PARTITION.topic(),
                            LogConfig.defaults());
            log.append(BatchBytes.of(batch.build(CompressionCodec.NONE)), leaderEpoch, now);
        }
    }

    private void deleteFromBrokerOne(String name) throws IOException {
        for (Path file : filesOfBrokerOne(name)) {
            Files.delete(file);
        }
    }

    private List<Path> filesOfBrokerOne(String name) throws IOException {
        try (Stream<Path> files = Files.walk(dataOf(1))) {
            return files.filter(file -> file.endsWith(name)).toList();
        }
    }

    private Path dataOf(int broker) {
        return directory.resolve(Integer.toString(broker));
    }

    private InJvmNode startBroker(int id) {
        return InJvmNode.start(
                dataOf(id),
                "node.id=" + id,
                "drain.timeout=1s",
                "metadata.peers=0@" + voter.node().addresses().node());
    }

    private void reassign(List<Integer> replicas) throws InterruptedException, ExecutionException {
        admin.alterPartitionReassignments(
                        Map.of(PARTITION, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
    }

    private void produce(String value) throws InterruptedException, ExecutionException {
        try (Producer<String, String> producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(PARTITION.topic(), value)).get();
        }
    }

    private List<String> read() {
        List<String> values = new ArrayList<>();
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(PARTITION));
            consumer.seek(PARTITION, 0);
            eventually(
                    "two records are read",
                    () -> {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> values.add(record.value()));
                        return values.size() >= COMMITTED.size();
                    });
        }
        return values;
    }

    private TopicPartitionInfo describe() throws InterruptedException, ExecutionException {
        String topic = PARTITION.topic();
        return requireNonNull(admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic))
                .partitions()
                .getFirst();
    }
}
