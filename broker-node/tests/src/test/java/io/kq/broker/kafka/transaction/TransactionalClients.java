package io.kq.broker.kafka.transaction;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.kafka.testing.KafkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Kafka's Java clients as transactional applications use them. Values are text. */
record TransactionalClients(KafkaCluster cluster) {

    private static final Duration POLL = Duration.ofMillis(100);

    void createTopics(int replicas, String... names) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.createTopics(
                            Stream.of(names)
                                    .map(name -> new NewTopic(name, 2, (short) replicas))
                                    .toList())
                    .all()
                    .get();
        }
    }

    /** An initialized producer. */
    KafkaProducer<byte[], byte[]> producer(String id, int timeoutMillis) {
        KafkaProducer<byte[], byte[]> producer =
                cluster.producer(
                        Map.of("transactional.id", id, "transaction.timeout.ms", timeoutMillis));
        producer.initTransactions();
        return producer;
    }

    KafkaConsumer<byte[], byte[]> member(String groupId, String protocol) {
        return cluster.consumer(
                Map.of(
                        "group.id",
                        groupId,
                        "group.protocol",
                        protocol,
                        "isolation.level",
                        "read_committed",
                        "enable.auto.commit",
                        false,
                        "auto.offset.reset",
                        "earliest",
                        "max.poll.records",
                        3));
    }

    /** Opens a transaction, and writes the values to the two partitions in turn. */
    static void write(KafkaProducer<byte[], byte[]> producer, String topic, List<String> values)
            throws Exception {
        producer.beginTransaction();
        List<Future<?>> sent = new ArrayList<>();
        for (String value : values) {
            sent.add(
                    producer.send(
                            new ProducerRecord<>(
                                    topic, sent.size() % 2, null, value.getBytes(UTF_8))));
        }
        for (Future<?> one : sent) {
            one.get();
        }
    }

    static List<String> values(ConsumerRecords<byte[], byte[]> records) {
        List<String> values = new ArrayList<>();
        records.forEach(record -> values.add(new String(record.value(), UTF_8)));
        return values;
    }

    /** Everything committed. It reads to the high watermark, so it fails if a transaction hangs. */
    List<String> readCommitted(String topic) {
        List<TopicPartition> partitions =
                List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1));
        List<String> values = new ArrayList<>();
        try (var uncommitted = cluster.consumer(Map.of());
                var consumer =
                        cluster.consumer(
                                Map.of(
                                        "isolation.level",
                                        "read_committed",
                                        "auto.offset.reset",
                                        "earliest"))) {
            Map<TopicPartition, Long> ends = uncommitted.endOffsets(partitions);
            consumer.assign(partitions);
            eventually(
                    "every transaction in " + topic + " has ended",
                    () -> {
                        values.addAll(values(consumer.poll(POLL)));
                        return ends.entrySet().stream()
                                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
        }
        return values;
    }

    /**
     * Copies one poll's records and sends their offsets, leaving the transaction open. Returns
     * their number.
     */
    static int transform(
            KafkaConsumer<byte[], byte[]> consumer,
            KafkaProducer<byte[], byte[]> producer,
            String output)
            throws Exception {
        List<ConsumerRecords<byte[], byte[]>> polled =
                new ArrayList<>(List.of(ConsumerRecords.empty()));
        eventually(
                "there is input",
                () -> {
                    polled.set(0, consumer.poll(POLL));
                    return !polled.get(0).isEmpty();
                });
        ConsumerRecords<byte[], byte[]> records = polled.get(0);
        write(producer, output, values(records));
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        return records.count();
    }
}
