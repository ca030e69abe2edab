package io.kq.system.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.driver.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The committed records of the shop's topics, from their start. */
final class Books implements AutoCloseable {

    static final List<String> TOPICS =
            List.of("orders", "invoices", "counts", "shipments", "lines");

    private final KafkaConsumer<String, String> consumer;
    private final List<ConsumerRecord<String, String>> records = new ArrayList<>();

    Books(String bootstrap) {
        consumer =
                new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                bootstrap,
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer());
        consumer.assign(
                TOPICS.stream()
                        .flatMap(topic -> consumer.partitionsFor(topic).stream())
                        .map(info -> new TopicPartition(info.topic(), info.partition()))
                        .toList());
    }

    /** Reads until the condition holds; false if it does not in time. */
    boolean readUntil(Duration timeout, BooleanSupplier condition) {
        return Progress.await(
                timeout,
                () -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                    return condition.getAsBoolean();
                });
    }

    void await(String topic, List<String> orders) {
        assertThat(readUntil(Drill.TIMEOUT, () -> values(topic).containsAll(orders)))
                .as("%s has %s", topic, orders)
                .isTrue();
    }

    void readToEnd() {
        Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
        assertThat(
                        readUntil(
                                Drill.TIMEOUT,
                                () ->
                                        ends.entrySet().stream()
                                                .allMatch(end ->
                                                        consumer.position(end.getKey())
                                                                >= end.getValue())))
                .as("read up to %s", ends)
                .isTrue();
    }

    List<String> values(String topic) {
        return of(topic).map(ConsumerRecord::value).toList();
    }

    /** The orders that a topic lacks. */
    Set<String> ordersNotIn(String topic) {
        return difference(values("orders"), values(topic));
    }

    /** The values of a topic that are no order. */
    Set<String> withoutOrder(String topic) {
        return difference(values(topic), values("orders"));
    }

    static Set<String> difference(List<String> all, List<String> others) {
        Set<String> rest = new TreeSet<>(all);
        others.forEach(rest::remove);
        return rest;
    }

    List<String> repeatedIn(String topic) {
        Set<String> seen = new HashSet<>();
        return values(topic).stream().filter(value -> !seen.add(value)).toList();
    }

    Map<String, Long> ordersByCustomer() {
        return of("orders")
                .collect(
                        Collectors.groupingBy(
                                ConsumerRecord::key, TreeMap::new, Collectors.counting()));
    }

    Map<String, Long> latestCounts() {
        Map<String, Long> counts = new TreeMap<>();
        of("counts").forEach(count -> counts.put(count.key(), Long.valueOf(count.value())));
        return counts;
    }

    private Stream<ConsumerRecord<String, String>> of(String topic) {
        return records.stream().filter(record -> record.topic().equals(topic));
    }

    @Override
    public void close() {
        consumer.close();
    }
}
