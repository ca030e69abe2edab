package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * An exactly-once Kafka Streams application with {@code group.protocol=streams}. It repartitions
 * unique values to a few keys, and writes each with its key's running count, as {@code COUNT
 * VALUE}.
 */
public final class StreamsCounter implements AutoCloseable {
    private static final int KEYS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final String id;
    private final String input;
    private final Map<String, Object> client;
    private final List<KafkaStreams> instances = new ArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** The topics {@code input} and {@link #output} must exist before an instance starts. */
    public StreamsCounter(String id, String input, Map<String, Object> client) {
        this.id = id;
        this.input = input;
        this.client = new HashMap<>(client);
        this.client.remove("client.id");
    }

    /** The output topic of the application with this id. */
    public static String output(String id) {
        return id + "-output";
    }

    private Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(input)
                .groupBy(
                        (key, value) -> "key-" + Math.floorMod(value.hashCode(), KEYS),
                        Grouped.as("keyed"))
                .aggregate(
                        () -> "0 ",
                        (key, value, last) -> (count(last) + 1) + " " + value,
                        Materialized.<String, String>as(Stores.inMemoryKeyValueStore("counts"))
                                .withCachingDisabled())
                .toStream()
                .to(output(id));
        return builder.build();
    }

    private static int count(String result) {
        return Integer.parseInt(result.substring(0, result.indexOf(' ')));
    }

    private static String value(String result) {
        return result.substring(result.indexOf(' ') + 1);
    }

    /** Starts one more instance, which replaces a thread that fails. */
    public void startInstance(Path stateDirectory) {
        Properties settings = new Properties();
        settings.putAll(client);
        settings.put("application.id", id);
        settings.put("group.protocol", "streams");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", 1_000);
        settings.put("state.dir", stateDirectory.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams instance = new KafkaStreams(topology(), settings);
        instance.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        instance.start();
        instances.add(instance);
    }

    /** Stops the instance that has run the longest. */
    public void stopInstance() {
        instances.remove(0).close(TIMEOUT);
    }

    /** What has ended threads. */
    public List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** The committed values of the input topic. */
    public Set<String> inputValues() {
        return read(input).stream().map(ConsumerRecord::value).collect(Collectors.toSet());
    }

    /**
     * Compares the committed output with the input.
     *
     * @param required the input values that must have been processed by now
     */
    public List<String> violations(Set<String> required) {
        List<ConsumerRecord<String, String>> results = read(output(id));
        Set<String> written = inputValues();
        List<String> violations = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        Set<String> processed = new HashSet<>();
        for (ConsumerRecord<String, String> result : results) {
            String value = value(result.value());
            int expected = counts.merge(result.key(), 1, Integer::sum);
            if (count(result.value()) != expected) {
                violations.add(
                        "result " + expected + " of " + result.key() + " is " + result.value());
            }
            if (!processed.add(value)) {
                violations.add("processed twice: " + value);
            }
            if (!written.contains(value)) {
                violations.add("processed, but not in the input: " + value);
            }
        }
        violations.addAll(skipped(required, results));
        return violations;
    }

    /** Only the violations of at-least-once processing. */
    public List<String> skipped(Set<String> required) {
        return skipped(required, read(output(id)));
    }

    private static List<String> skipped(
            Set<String> required, List<ConsumerRecord<String, String>> results) {
        Set<String> processed =
                results.stream().map(result -> value(result.value())).collect(Collectors.toSet());
        return required.stream()
                .filter(value -> !processed.contains(value))
                .map(value -> "not processed: " + value)
                .toList();
    }

    private List<ConsumerRecord<String, String>> read(String topic) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "earliest");
        settings.put("fetch.max.wait.ms", 20);
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.assign(
                    consumer.partitionsFor(topic, TIMEOUT).stream()
                            .map(one -> new TopicPartition(topic, one.partition()))
                            .toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment(), TIMEOUT);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            eventually(
                    "all records of " + topic + " are read",
                    TIMEOUT,
                    () -> {
                        consumer.poll(Duration.ofMillis(30)).forEach(records::add);
                        return ends.entrySet().stream()
                                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
            return records;
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    @Override
    public void close() {
        while (!instances.isEmpty()) {
            stopInstance();
        }
    }
}
