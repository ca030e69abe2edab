package io.kq.benchmark.kafka;

import io.kq.benchmark.compare.Administration;
import io.kq.benchmark.compare.Figures;
import io.kq.benchmark.compare.Measurement;
import io.kq.benchmark.compare.Product;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.LoggerFactory;

/** Kafka through its own client, whose defaults are acks=all and idempotence. */
public final class KafkaProduct implements Product {

    private final String bootstrap;

    private KafkaProduct(String bootstrap) {
        this.bootstrap = bootstrap;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        logToStandardError();
        Measurement.run(new KafkaProduct(args[0]), args);
    }

    /**
     * Standard output is for figures: a line of Kafka's there would be taken for one, and each
     * later figure for the answer to another question. Log4j keeps the stream that it begins with.
     */
    private static void logToStandardError() {
        PrintStream figures = System.out;
        System.setOut(System.err);
        LoggerFactory.getLogger(KafkaProduct.class);
        System.setOut(figures);
    }

    private Map<String, Object> connection() {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
        String bytes = System.getenv().getOrDefault("KAFKA_SOCKET_BYTES", "");
        if (!bytes.isEmpty()) {
            config.putAll(Map.of("send.buffer.bytes", bytes, "receive.buffer.bytes", bytes));
        }
        String ca = System.getenv(TLS_CA_VARIABLE);
        if (ca != null) {
            config.put("security.protocol", "SSL");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", ca);
        }
        return config;
    }

    @Override
    public Writer writer(Batching batching) {
        Map<String, Object> config = new HashMap<>();
        config.putAll(connection());
        switch (batching) {
            case TUNED -> config.putAll(Map.of("batch.size", 256 * 1024, "linger.ms", 5));
            case MATCHED -> config.putAll(Map.of("batch.size", 16 * 1024, "linger.ms", 5));
            case PROMPT -> config.put("linger.ms", 0);
            case DEFAULT -> {}
        }
        ByteArraySerializer serializer = new ByteArraySerializer();
        return new KafkaWriter(new KafkaProducer<>(config, serializer, serializer));
    }

    private KafkaConsumer<byte[], byte[]> consumer(Map<String, Object> config) {
        Map<String, Object> all = new HashMap<>(config);
        all.putAll(connection());
        ByteArrayDeserializer deserializer = new ByteArrayDeserializer();
        return new KafkaConsumer<>(all, deserializer, deserializer);
    }

    @Override
    public Reader reader(String topics, boolean fromStart) {
        KafkaConsumer<byte[], byte[]> consumer = consumer(Map.of());
        List<TopicPartition> partitions =
                Stream.of(topics.split(","))
                        .flatMap(topic -> consumer.partitionsFor(topic).stream())
                        .map(info -> new TopicPartition(info.topic(), info.partition()))
                        .toList();
        consumer.assign(partitions);
        if (fromStart) {
            consumer.seekToBeginning(partitions);
        } else {
            consumer.seekToEnd(partitions);
        }
        partitions.forEach(consumer::position);
        return new KafkaRecords(consumer);
    }

    @Override
    public Reader member(String topic, String group) {
        return member(topic, group, "latest");
    }

    @Override
    public Reader memberFromStart(String topic, String group) {
        return member(topic, group, "earliest");
    }

    private Reader member(String topic, String group, String reset) {
        KafkaConsumer<byte[], byte[]> consumer =
                consumer(
                        Map.of(
                                "group.id",
                                group,
                                "auto.offset.reset",
                                reset,
                                "group.protocol",
                                System.getenv().getOrDefault("KAFKA_GROUP_PROTOCOL", "classic")));
        consumer.subscribe(List.of(topic));
        return new KafkaRecords(consumer);
    }

    @Override
    public Administration administration() {
        return new KafkaAdministration(connection());
    }

    @Override
    public Figures measure(String name, String[] args) throws IOException {
        return switch (name) {
            case "transactions" -> TransactionRate.run(connection(), args);
            case "commit-gap" -> CommitGap.run(connection(), args);
            case "streams" -> StreamsRate.run(connection(), args);
            default -> throw new IllegalArgumentException(name);
        };
    }

    private record KafkaWriter(KafkaProducer<byte[], byte[]> producer) implements Writer {
        @Override
        public void send(String topic, int partition, byte[] value, Ack ack) {
            send(new ProducerRecord<>(topic, partition < 0 ? null : partition, null, value), ack);
        }

        @Override
        public void sendKeyed(String topic, byte[] key, byte[] value, Ack ack) {
            send(new ProducerRecord<>(topic, key, value), ack);
        }

        private void send(ProducerRecord<byte[], byte[]> record, Ack ack) {
            producer.send(
                    record,
                    (metadata, failure) -> {
                        if (failure != null) {
                            System.err.println("error: " + failure);
                        }
                        ack.ended(failure == null);
                    });
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record KafkaRecords(KafkaConsumer<byte[], byte[]> consumer) implements Reader {
        @Override
        public void poll(Duration timeout, Visitor visitor) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(timeout)) {
                visitor.visit(record.partition(), record.value());
            }
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
