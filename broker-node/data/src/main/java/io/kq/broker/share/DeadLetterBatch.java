package io.kq.broker.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.partition.core.share.Range;
import io.kq.broker.share.state.ShareKey;
import io.kq.protocol.DeadLetterHeaders;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds one batch of dead letters for the given ranges, in offset order, until the batch is full.
 * Used by one thread.
 */
final class DeadLetterBatch {

    /** The size limit of a batch. A batch with a single record may exceed it. */
    private static final int BYTES_MAX = 256 << 10;

    private static final long COPY_BYTES_MAX =
            MemoryPlan.PROCESS.limit(HeapLimit.DEAD_LETTER_COPY_BYTES);

    private final ShareKey key;
    private final String topic;
    private final Iterator<Range> ranges;
    private final long nowMillis;
    private final RecordBatchBuilder builder = new RecordBatchBuilder(0);
    private CompressionCodec codec = CompressionCodec.NONE;
    private Range range;
    private long offset;
    private boolean full;

    DeadLetterBatch(ShareKey key, String topic, List<Range> records, long nowMillis) {
        this.key = key;
        this.topic = topic;
        this.ranges = records.iterator();
        this.nowMillis = nowMillis;
        this.range = ranges.next();
        this.offset = range.start();
    }

    boolean hasRoom() {
        return !full && offset < range.end();
    }

    /**
     * The source offset of the next dead letter. The records before it are already in the batch.
     */
    long offset() {
        return offset;
    }

    /** Adds the wanted records of a source batch, and returns {@link #hasRoom}. */
    boolean copyFrom(RecordReader source) {
        // Keep the source's codec, because a record that fitted into its topic only when compressed
        // must also fit into the dead-letter topic.
        codec = CompressionCodec.ofId(source.header().codecId());
        while (hasRoom() && !source.isControl() && source.advance()) {
            addWithoutCopiesBefore(source.offset());
            if (hasRoom() && offset == source.offset()) {
                add(source.recordSizeBytes() <= COPY_BYTES_MAX ? source.record() : null);
            }
        }
        return hasRoom();
    }

    void addWithoutCopiesBefore(long end) {
        while (hasRoom() && offset < end) {
            add(null);
        }
    }

    private void add(@Nullable BatchRecord copy) {
        List<BatchRecord.Header> headers = headers(copy);
        byte[] recordKey = copy == null ? null : copy.key();
        byte[] value = copy == null ? null : copy.value();
        full =
                !builder.isEmpty()
                        && builder.sizeBytes()
                                        + RecordBatchBuilder.sizeBytesMax(recordKey, value, headers)
                                > BYTES_MAX;
        if (full) {
            return;
        }
        builder.append(nowMillis, recordKey, value, headers);
        offset++;
        if (offset == range.end() && ranges.hasNext()) {
            range = ranges.next();
            offset = range.start();
        }
    }

    private List<BatchRecord.Header> headers(@Nullable BatchRecord copy) {
        List<BatchRecord.Header> headers = new ArrayList<>();
        if (copy != null) {
            headers.addAll(copy.headers());
            // Remove the dead-letter headers of a record that was a dead letter before, or it would
            // have them twice.
            headers.removeIf(header -> header.key().startsWith(DeadLetterHeaders.PREFIX));
            headers.add(header(DeadLetterHeaders.COPY, true));
        }
        headers.add(header(DeadLetterHeaders.TOPIC, topic));
        headers.add(header(DeadLetterHeaders.TOPIC_ID, key.partition().topicId()));
        headers.add(header(DeadLetterHeaders.PARTITION, key.partition().partition()));
        headers.add(header(DeadLetterHeaders.OFFSET, offset));
        headers.add(header(DeadLetterHeaders.GROUP, key.groupId()));
        headers.add(header(DeadLetterHeaders.DELIVERY_COUNT, range.deliveryCount()));
        headers.add(header(DeadLetterHeaders.MESSAGE, cause()));
        return headers;
    }

    private String cause() {
        return switch (range.state()) {
            case REJECTED -> "The record was rejected by a consumer.";
            case EXHAUSTED -> "The record reached the delivery limit.";
            case MALFORMED_TIME ->
                    "The header kq.deliver.at is malformed: it must be milliseconds (not seconds)"
                            + " since the epoch, in decimal digits.";
            case BEYOND_RETENTION ->
                    "The topic does not keep the record long enough for it to run. See its"
                            + " retention.ms, retention.bytes and cleanup.policy.";
            case UNDECODABLE ->
                    "The record's batch cannot be decoded, so its key and delivery time are"
                            + " unknown.";
            case AVAILABLE, ACQUIRED, WAITING ->
                    throw new IllegalStateException(range + " is not archiving");
        };
    }

    private static BatchRecord.Header header(String name, Object value) {
        return new BatchRecord.Header(name, value.toString().getBytes(UTF_8));
    }

    ByteBuffer build() {
        return builder.build(codec);
    }

    /**
     * Builds the batch with zstd, for when the result of {@link #build} exceeds the topic's limit.
     */
    ByteBuffer buildCompressed() {
        return builder.build(CompressionCodec.ZSTD);
    }

    boolean isSingle() {
        return builder.recordCount() == 1;
    }
}
