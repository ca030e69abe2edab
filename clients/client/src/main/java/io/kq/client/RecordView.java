package io.kq.client;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.RecordBytes;
import io.kq.protocol.record.RecordReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A record whose key and value are still in its reader's memory, and can be read there until that
 * reader's next poll. All else stays valid. Of the thread that polls.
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

    /** Whether the timestamp is the broker's and not the producer's. */
    public boolean logAppendTime() {
        return logAppendTime;
    }

    /** Copies, in order. */
    public List<RecordHeader> headers() {
        return headers;
    }

    /** Null if there is none; else as {@link #value}. */
    public @Nullable ByteBuffer key() {
        return bytes().key();
    }

    /**
     * A new read-only buffer, from position 0 to its limit; null for a tombstone. It must not be
     * kept: from the next poll on it may show other records' bytes.
     *
     * @throws IllegalStateException the reader has polled again
     */
    public @Nullable ByteBuffer value() {
        return bytes().value();
    }

    /**
     * The same record, to keep or to give to another thread.
     *
     * @throws IllegalStateException the reader has polled again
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
