package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqProducer;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.TransactionConfig;
import io.kq.client.admin.TopicRestore;
import io.kq.runtime.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers keep running while their topic is deleted and restored. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoredProducersIT {

    private KafkaCluster cluster;
    private Admin kafka;
    private KqAdmin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster =
                KafkaCluster.start(
                        directory,
                        2,
                        "remote.storage.url="
                                + Files.createDirectories(directory.resolve("store")).toUri(),
                        "remote.backup.enable=true",
                        "auto.create.topics.enable=false",
                        "remote.upload.interval=100ms");
        kafka = cluster.admin();
        admin = KqAdmin.open(client());
        eventually("both brokers are up", () -> kafka.describeCluster().nodes().get().size() == 2);
    }

    @AfterAll
    void stop() {
        admin.close();
        kafka.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backed-up", "tiered"})
    void everyAcknowledgedRecordIsStoredOnce(String topic) throws Exception {
        String renamed = topic + "-b";
        try (Producers producers = new Producers(topic)) {
            create(topic);
            List<String> expected = new ArrayList<>(producers.write(topic, 3));

            // Every client starts a new name at sequence 0.
            admin.deleteTopic(topic).join();
            admin.deletedTopics().restore(TopicRestore.of(topic).as(renamed)).join();
            assertThat(read(renamed)).isEqualTo(expected);
            moveToAnotherBroker(renamed);
            expected.addAll(producers.write(renamed, 3));
            assertThat(read(renamed)).isEqualTo(expected);

            // Kafka's clients continue their sequences under a name, and kq's start again.
            admin.deleteTopic(renamed).join();
            admin.deletedTopics().restore(TopicRestore.of(renamed)).join();
            assertThat(read(renamed)).isEqualTo(expected);
            expected.addAll(producers.write(renamed, 4));
            assertThat(read(renamed)).isEqualTo(expected);

            // Another topic has used the name, so Kafka's clients continue inside the old range.
            create(topic);
            assertThat(read(topic)).isEmpty();
            List<String> inBetween = producers.write(topic, 1);
            assertThat(read(topic)).isEqualTo(inBetween);
            admin.deleteTopic(topic).join();
            admin.deleteTopic(renamed).join();
            admin.deletedTopics().restore(TopicRestore.of(renamed).as(topic)).join();
            assertThat(read(topic)).isEqualTo(expected);
            expected.addAll(producers.write(topic, 2));
            assertThat(read(topic)).isEqualTo(expected);
        }
    }

    @Test
    void aReplayWithTheOriginalTimestampIsStored() throws Exception {
        create("replayed");
        byte[] value = "same".getBytes(UTF_8);
        long timestamp = Clock.system().epochMillis();
        try (var producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>("replayed", 0, timestamp, null, value)).get();
            admin.deleteTopic("replayed").join();
            admin.deletedTopics().restore(TopicRestore.of("replayed").as("replayed-b")).join();

            producer.send(new ProducerRecord<>("replayed-b", 0, timestamp, null, value)).get();
        }

        assertThat(read("replayed-b")).containsExactly("same", "same");
    }

    private ClientConfig client() {
        return ClientConfig.of("127.0.0.1:" + cluster.port(0));
    }

    private void create(String name) throws Exception {
        Map<String, String> configs =
                name.equals("tiered") ? Map.of("remote.storage.enable", "true") : Map.of();
        kafka.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs))).all().get();
    }

    /** The new leader has only what it could rebuild as a follower. */
    private void moveToAnotherBroker(String topic) throws Exception {
        int target = 1 - leader(topic);
        kafka.alterPartitionReassignments(
                        Map.of(
                                new TopicPartition(topic, 0),
                                Optional.of(new NewPartitionReassignment(List.of(target)))))
                .all()
                .get();
        eventually("the other broker leads", () -> leader(topic) == target);
    }

    private int leader(String topic) throws Exception {
        var topics = kafka.describeTopics(List.of(topic)).allTopicNames().get();
        return requireNonNull(topics.get(topic)).partitions().get(0).leader().id();
    }

    private List<String> read(String topic) {
        cluster.awaitApplied();
        List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
        List<String> values = new ArrayList<>();
        try (var consumer =
                cluster.consumer(
                        Map.of(
                                "isolation.level", "read_committed",
                                "auto.offset.reset", "earliest",
                                "fetch.max.wait.ms", 50))) {
            consumer.assign(partitions);
            long end = consumer.endOffsets(partitions).values().iterator().next();
            eventually(
                    "the consumer reaches offset " + end,
                    () -> {
                        consumer.poll(Duration.ofMillis(50))
                                .forEach(one -> values.add(new String(one.value(), UTF_8)));
                        return consumer.position(partitions.get(0)) >= end;
                    });
        }
        return values;
    }

    /** Kafka's and kq's, idempotent and transactional. */
    private final class Producers implements AutoCloseable {
        private final KafkaProducer<byte[], byte[]> javaPlain =
                cluster.producer(Map.of("linger.ms", 0));
        private final KqProducer kq = KqProducer.open(client(), ProducerConfig.defaults());
        private final KafkaProducer<byte[], byte[]> javaTransactions;
        private final KqTransactionalProducer kqTransactions;
        private int count;

        Producers(String name) {
            javaTransactions =
                    cluster.producer(Map.of("linger.ms", 0, "transactional.id", name + "-java"));
            javaTransactions.initTransactions();
            kqTransactions =
                    KqTransactionalProducer.open(
                            client(),
                            ProducerConfig.defaults(),
                            TransactionConfig.of(name + "-kq"));
            kqTransactions.initTransactions();
        }

        /** Each sends so many batches of one record. Returns the acknowledged values. */
        List<String> write(String topic, int batches) throws Exception {
            List<String> values = new ArrayList<>();
            javaTransactions.beginTransaction();
            for (int i = 0; i < batches; i++) {
                javaPlain.send(new ProducerRecord<>(topic, next("java", values))).get();
                javaTransactions.send(new ProducerRecord<>(topic, next("java-tx", values))).get();
            }
            javaTransactions.commitTransaction();
            kqTransactions.beginTransaction();
            for (int i = 0; i < batches; i++) {
                kq.send(io.kq.client.ProducerRecord.of(topic, next("kq", values))).get();
                kqTransactions
                        .send(io.kq.client.ProducerRecord.of(topic, next("kq-tx", values)))
                        .get();
            }
            kqTransactions.commitTransaction();
            return values;
        }

        private byte[] next(String client, List<String> values) {
            String value = client + "-" + count++;
            values.add(value);
            return value.getBytes(UTF_8);
        }

        @Override
        public void close() {
            javaPlain.close();
            javaTransactions.close();
            kq.close();
            kqTransactions.close();
        }
    }
}
