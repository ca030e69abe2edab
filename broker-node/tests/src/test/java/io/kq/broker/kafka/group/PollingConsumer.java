package io.kq.broker.kafka.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.runtime.Eventually;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;

/** A real Kafka consumer that polls on its own thread, and records its rebalance callbacks. */
final class PollingConsumer implements ConsumerRebalanceListener, AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(50);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Set<TopicPartition> assigned = ConcurrentHashMap.newKeySet();
    private final List<TopicPartition> givenUp = new CopyOnWriteArrayList<>();
    private final List<String> values = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private volatile boolean closing;

    private PollingConsumer(KafkaConsumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /**
     * Subscribes to a topic, or to an RE2 pattern if {@code topic} has a star.
     *
     * @param config {@code key=value}
     */
    static PollingConsumer start(
            KafkaCluster cluster, String group, String topic, String... config) {
        Map<String, String> settings = new HashMap<>();
        settings.put("group.id", group);
        settings.put("auto.offset.reset", "earliest");
        for (String setting : config) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        if (!"consumer".equals(settings.get("group.protocol"))) {
            settings.put("heartbeat.interval.ms", "100");
        }
        PollingConsumer polling = new PollingConsumer(cluster.consumer(settings));
        Threads.named("test-consumer").newThread(() -> polling.run(topic)).start();
        return polling;
    }

    private void run(String topic) {
        try (consumer) {
            if (topic.contains("*")) {
                consumer.subscribe(new SubscriptionPattern(topic), this);
            } else {
                consumer.subscribe(List.of(topic), this);
            }
            while (!closing) {
                consumer.poll(POLL)
                        .forEach(record -> values.add(new String(record.value(), UTF_8)));
            }
        } catch (RuntimeException failure) {
            done.completeExceptionally(failure);
        }
        done.complete(null);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        assigned.addAll(partitions);
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        givenUp.addAll(partitions);
        assigned.removeAll(partitions);
    }

    Set<TopicPartition> assigned() {
        return Set.copyOf(assigned);
    }

    /** Every partition that was revoked or lost so far. */
    List<TopicPartition> givenUp() {
        return List.copyOf(givenUp);
    }

    List<String> values() {
        return List.copyOf(values);
    }

    void awaitPartitions(int count) {
        await(count + " partitions are assigned", () -> assigned.size() == count);
    }

    void awaitValues(int count) {
        await(count + " records are consumed", () -> values.size() >= count);
    }

    private void await(String what, BooleanSupplier condition) {
        Eventually.eventually(
                what, Duration.ofSeconds(60), () -> done.isDone() || condition.getAsBoolean());
        done.getNow(null);
    }

    /** Commits what was consumed and leaves. Throws if the consumer has failed. */
    @Override
    public void close() {
        closing = true;
        done.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
