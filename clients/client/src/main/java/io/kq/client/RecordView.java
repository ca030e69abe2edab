package io.kq.client;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBytes;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A consumed record whose key and value point into the consumer's buffer, and are readable only
 * until that consumer's next poll. Its other fields stay valid. Use it only on the thread that
 * polls.
 *
 * @see KqReader#pollViews
 */
public final class RecordView {
    private final TopicPartition partition;
    private final long offset;
    private final long timestampMillis;
    private final boolean logAppendTime;
    private final RecordBytes bytes;
    private final List<RecordHeader> headers;
    private final BooleanSupplier valid;

    RecordView(
            TopicPartition partition,
            RecordReader record,
            List<RecordHeader> headers,
            BooleanSupplier valid) {
        this.partition = partition;
        this.offset = record.offset();
        this.timestampMillis = record.timestampMillis();
        this.logAppendTime = record.header().hasLogAppendTime();
        this.bytes = record.bytes();
        this.headers = headers;
        this.valid = valid;
    }

    public String topic() {
        return partition.topic();
    }

    public int partition() {
        return partition.partition();
    }

    public long offset() {
        return offset;
    }

    public long timestampMillis() {
        return timestampMillis;
    }

    /** Whether the broker, rather than the producer, set the timestamp. */
    public boolean logAppendTime() {
        return logAppendTime;
    }

    /** Returns the headers in order. They are copies, and stay valid after the next poll. */
    public List<RecordHeader> headers() {
        return headers;
    }

    /** Returns the key as {@link #value} returns the value, or null if the record has none. */
    public @Nullable ByteBuffer key() {
        return bytes().key();
    }

    /**
     * Returns the value in a new read-only buffer, from position 0 to its limit, or null for a
     * tombstone. Do not keep the buffer: after the next poll it may show other records' bytes.
     *
     * @throws IllegalStateException if the consumer has polled again
     */
    public @Nullable ByteBuffer value() {
        return bytes().value();
    }

    /**
     * Returns a copy that can be kept or passed to another thread.
     *
     * @throws IllegalStateException if the consumer has polled again
     */
    public ConsumerRecord copy() {
        return new ConsumerRecord(
                topic(),
                partition(),
                offset,
                timestampMillis,
                logAppendTime,
                array(key()),
                array(value()),
                headers);
    }

    private RecordBytes bytes() {
        if (!valid.getAsBoolean()) {
            throw new IllegalStateException(
                    "a record view is valid only until the next poll: copy() records to keep them");
        }
        return bytes;
    }

    private static byte @Nullable [] array(@Nullable ByteBuffer view) {
        if (view == null) {
            return null;
        }
        byte[] array = new byte[view.remaining()];
        view.get(array);
        return array;
    }
}
