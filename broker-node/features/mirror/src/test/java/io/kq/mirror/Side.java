package io.kq.mirror;

import static io.kq.runtime.Eventually.eventually;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One cluster, Kafka or kq, as Kafka's own clients see it. */
final class Side implements AutoCloseable {

    private final Map<String, Object> client;
    private final Admin admin;

    Side(Map<String, ?> client) {
        this.client = Map.copyOf(client);
        this.admin = Admin.create(this.client);
    }

    static Side of(KafkaCluster cluster) {
        return new Side(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    Admin admin() {
        return admin;
    }

    /** Makes it the source of a mirror. */
    void writeFile(Path directory, String mirror, String... more) throws IOException {
        Files.write(
                directory.resolve(mirror + ".properties"),
                Stream.concat(client.entrySet().stream().map(Object::toString), Stream.of(more))
                        .toList());
    }

    Map<String, Object> with(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(client);
        all.putAll(more);
        return all;
    }

    static TopicPartition first(String topic) {
        return new TopicPartition(topic, 0);
    }

    void create(String topic, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs))).all().get();
        eventually(topic + " has a leader", () -> end(topic) == 0);
    }

    KafkaProducer<String, String> producer(Map<String, ?> more) {
        return new KafkaProducer<>(with(more), new StringSerializer(), new StringSerializer());
    }

    KafkaProducer<String, String> transactional(String id) {
        KafkaProducer<String, String> producer =
                producer(Map.of("transactional.id", id, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    KafkaConsumer<String, String> consumer(Map<String, ?> more) {
        Map<String, Object> config = with(more);
        config.putAll(
                Map.of(
                        "fetch.max.wait.ms",
                        20,
                        "allow.auto.create.topics",
                        false,
                        "enable.auto.commit",
                        false));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    void write(String topic, String... values) throws Exception {
        write(Map.of("compression.type", "zstd", "max.request.size", 4 << 20), topic, values);
    }

    /** Writes one batch. A value's first letter is its key. */
    void write(Map<String, ?> config, String topic, String... values) throws Exception {
        Map<String, Object> lingering = new HashMap<>(config);
        lingering.put("linger.ms", 10_000);
        try (KafkaProducer<String, String> producer = producer(lingering)) {
            var sent = Stream.of(values).map(value -> producer.send(record(topic, value))).toList();
            producer.flush();
            for (var one : sent) {
                one.get();
            }
        }
    }

    static ProducerRecord<String, String> record(String topic, String value) {
        return new ProducerRecord<>(topic, 0, value.substring(0, 1), value);
    }

    long end(String topic) throws InterruptedException {
        return offset(topic, OffsetSpec.latest());
    }

    /** -1 if the topic does not exist. */
    long offset(String topic, OffsetSpec which) throws InterruptedException {
        try {
            return admin.listOffsets(Map.of(first(topic), which))
                    .partitionResult(first(topic))
                    .get()
                    .offset();
        } catch (ExecutionException unknown) {
            return -1;
        }
    }

    List<ConsumerRecord<String, String>> read(String topic, String isolation) {
        try (KafkaConsumer<String, String> consumer =
                consumer(Map.of("isolation.level", isolation, "auto.offset.reset", "earliest"))) {
            return drain(consumer, topic);
        }
    }

    /** From the consumer's position, or its group's, to the end. */
    static List<ConsumerRecord<String, String>> drain(
            KafkaConsumer<String, String> consumer, String topic) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        consumer.assign(List.of(first(topic)));
        long end = consumer.endOffsets(List.of(first(topic))).values().iterator().next();
        eventually(
                "the end of " + topic + " is read",
                () -> {
                    consumer.poll(Duration.ofMillis(20)).forEach(records::add);
                    return consumer.position(first(topic)) >= end;
                });
        return records;
    }

    List<String> values(String topic) {
        return read(topic, "read_committed").stream().map(ConsumerRecord::value).toList();
    }

    /** Everything that a consumer can tell, at both isolation levels. */
    List<String> contents(String topic) {
        return Stream.of("read_committed", "read_uncommitted")
                .flatMap(isolation ->
                        read(topic, isolation).stream()
                                .map(one ->
                                        List.of(
                                                        isolation,
                                                        one.offset(),
                                                        one.timestamp(),
                                                        one.key(),
                                                        one.value().hashCode(),
                                                        one.headers())
                                                .toString()))
                .toList();
    }

    /** On broker 0. */
    long sizeBytes(String topic) throws Exception {
        return admin.describeLogDirs(List.of(0)).allDescriptions().get().values().stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> Stream.ofNullable(directory.replicaInfos().get(first(topic))))
                .mapToLong(ReplicaInfo::size)
                .sum();
    }

    void deleteBefore(String topic, long offset) throws Exception {
        admin.deleteRecords(Map.of(first(topic), RecordsToDelete.beforeOffset(offset))).all().get();
    }

    void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(
                        group, Map.of(first(topic), new OffsetAndMetadata(offset, "at " + offset)))
                .all()
                .get();
    }

    /** -1 if there is none. */
    long committed(String group, String topic) throws Exception {
        OffsetAndMetadata at =
                admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(first(topic));
        return at == null ? -1 : at.offset();
    }

    void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(
                        Map.of(
                                new ConfigResource(type, name),
                                List.of(
                                        new AlterConfigOp(
                                                new ConfigEntry(key, value),
                                                AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    String config(ConfigResource.Type type, String name, String key) throws Exception {
        return admin.describeConfigs(List.of(new ConfigResource(type, name)))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(key)
                .value();
    }

    @Override
    public void close() {
        admin.close();
    }
}
