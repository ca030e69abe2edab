package io.kq.benchmark.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads a topic from its start with read_committed. */
final class CommittedRecords {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(90);

    private CommittedRecords() {}

    /**
     * Visits {@code count} records, and whatever else is stable by then. Throws if fewer come.
     *
     * @return the {@link System#nanoTime} at which it had that many
     */
    static long read(
            Map<String, Object> connection,
            String topic,
            long count,
            Consumer<ConsumerRecord<byte[], byte[]>> visitor) {
        Map<String, Object> config = new HashMap<>(connection);
        config.put("isolation.level", "read_committed");
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(config, bytes, bytes)) {
            List<TopicPartition> partitions =
                    consumer.partitionsFor(topic).stream()
                            .map(info -> new TopicPartition(topic, info.partition()))
                            .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long lastNanos = System.nanoTime();
            for (long read = 0; read < count; ) {
                int polled = poll(consumer, visitor, lastNanos);
                read += polled;
                lastNanos = polled > 0 ? System.nanoTime() : lastNanos;
            }
            for (Map.Entry<TopicPartition, Long> end : consumer.endOffsets(partitions).entrySet()) {
                while (consumer.position(end.getKey()) < end.getValue()) {
                    poll(consumer, visitor, lastNanos);
                }
            }
            return lastNanos;
        }
    }

    private static int poll(
            KafkaConsumer<byte[], byte[]> consumer,
            Consumer<ConsumerRecord<byte[], byte[]>> visitor,
            long lastNanos) {
        if (System.nanoTime() - lastNanos > SILENCE_MAX.toNanos()) {
            throw new IllegalStateException("committed records are missing or blocked");
        }
        var records = consumer.poll(POLL);
        records.forEach(visitor);
        return records.count();
    }
}
