package io.kq.benchmark.kafka;

import io.kq.benchmark.compare.Figures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;

/**
 * Kafka Streams with {@code exactly_once_v2} counts a backlog by key. Without a cache, each input
 * gives one output and one changelog record. The clock runs from the first input that is processed
 * to the last output that a read_committed consumer gets, and that consumer checks every count.
 */
final class StreamsRate {

    private static final int KEYS = 1_000;
    private static final int VALUE_BYTES = 100;

    private StreamsRate() {}

    /** NAME REPLICAS RECORDS: the topics NAME-in and NAME-out exist and are empty. */
    static Figures run(Map<String, Object> connection, String[] args) throws IOException {
        String name = args[0];
        int records = Integer.parseInt(args[2]);
        fill(connection, name + "-in", records);
        Path state = Files.createTempDirectory("kq-streams-");
        Properties config = new Properties();
        config.putAll(connection);
        config.put("application.id", name);
        config.put("processing.guarantee", "exactly_once_v2");
        config.put("replication.factor", args[1]);
        config.put("statestore.cache.max.bytes", "0");
        config.put("state.dir", state.toString());
        AtomicLong firstNanos = new AtomicLong();
        long lastNanos;
        try (KafkaStreams streams = new KafkaStreams(topology(name, firstNanos), config)) {
            streams.start();
            lastNanos = readCounts(connection, name + "-out", records);
        } finally {
            delete(state);
        }
        return new Figures().with("rate", records / ((lastNanos - firstNanos.get()) / 1e9));
    }

    private static void fill(Map<String, Object> connection, String topic, int records) {
        Map<String, Object> config = new HashMap<>(connection);
        config.put("batch.size", 256 * 1024);
        byte[] value = new byte[VALUE_BYTES];
        try (KafkaProducer<Integer, byte[]> producer =
                new KafkaProducer<>(config, new IntegerSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, i % KEYS, value));
            }
        }
    }

    /** The store is in memory, so that the row measures the brokers rather than RocksDB. */
    private static Topology topology(String name, AtomicLong firstNanos) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(name + "-in", Consumed.with(Serdes.Integer(), Serdes.ByteArray()))
                .peek(
                        (key, value) -> {
                            if (firstNanos.get() == 0) {
                                firstNanos.set(System.nanoTime());
                            }
                        })
                .groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .to(name + "-out", Produced.with(Serdes.Integer(), Serdes.Long()));
        return builder.build();
    }

    private static long readCounts(Map<String, Object> connection, String topic, int records) {
        long[] counts = new long[KEYS];
        return CommittedRecords.read(
                connection,
                topic,
                records,
                record -> {
                    int key = ByteBuffer.wrap(record.key()).getInt();
                    if (ByteBuffer.wrap(record.value()).getLong() != ++counts[key]) {
                        throw new IllegalStateException("key " + key + " was miscounted");
                    }
                });
    }

    private static void delete(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (Files.isDirectory(entry)) {
                    delete(entry);
                } else {
                    Files.delete(entry);
                }
            }
        }
        Files.delete(directory);
    }
}
