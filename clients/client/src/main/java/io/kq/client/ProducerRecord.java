package io.kq.client;

import io.kq.protocol.DeliveryTime;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record to send. Its byte arrays belong to the producer until the send completes, and must not
 * be changed.
 *
 * @param partition the partition, or -1 to let the producer choose: by the key's murmur2 hash, like
 *     Kafka's default partitioner, or round-robin without a key
 * @param timestampMillis the timestamp, or -1 for the current time
 */
@SuppressWarnings("ArrayRecordComponent")
public record ProducerRecord(
        String topic,
        int partition,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers,
        long timestampMillis) {

    public ProducerRecord {
        headers = List.copyOf(headers);
    }

    /** Creates a record without a key. */
    public static ProducerRecord of(String topic, byte[] value) {
        return new ProducerRecord(topic, -1, null, value, List.of(), -1);
    }

    /** Creates a record with a key. All records with the same key go to one partition, in order. */
    public static ProducerRecord of(String topic, byte @Nullable [] key, byte @Nullable [] value) {
        return new ProducerRecord(topic, -1, key, value, List.of(), -1);
    }

    /** Creates a record for a specific partition. */
    public static ProducerRecord to(
            String topic, int partition, byte @Nullable [] key, byte @Nullable [] value) {
        return new ProducerRecord(topic, partition, key, value, List.of(), -1);
    }

    /**
     * Returns a copy that a share group delivers no sooner than this long from now.
     *
     * @throws IllegalArgumentException if the delay is negative
     * @see #deliverAt
     */
    public ProducerRecord deliverAfter(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("The delay " + delay + " is negative.");
        }
        return deliverAt(Instant.ofEpochMilli(Clock.system().epochMillis()).plus(delay));
    }

    /**
     * Returns a copy with this time in the header {@code kq.deliver.at}. A share group that sets
     * {@code share.delivery.delay.ms}, even to 0, delivers it no sooner. Other consumers get it
     * immediately.
     *
     * @throws IllegalArgumentException if the time is not in the years 1970 to 9999
     */
    public ProducerRecord deliverAt(Instant time) {
        if (time.isBefore(Instant.EPOCH)
                || time.isAfter(Instant.ofEpochMilli(DeliveryTime.MILLIS_MAX))) {
            throw new IllegalArgumentException(
                    "The delivery time " + time + " is not in the years 1970 to 9999.");
        }
        List<RecordHeader> all = new ArrayList<>(headers);
        all.removeIf(header -> header.key().equals(DeliveryTime.HEADER));
        all.add(
                new RecordHeader(
                        DeliveryTime.HEADER,
                        DeliveryTime.format(time.plusNanos(999_999).toEpochMilli())));
        return new ProducerRecord(topic, partition, key, value, all, timestampMillis);
    }
}
