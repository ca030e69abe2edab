package io.kq.log;

import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.compaction.BatchLook;
import io.kq.log.index.PartitionIndex;
import io.kq.log.segment.LogContents;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.RecordReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/**
 * Searches the records of one batch by timestamp.
 *
 * @param batch the batch's bytes, which are not modified
 */
public record TimedRecords(RecordBatchHeader header, ByteBuffer batch) {

    /**
     * Implements {@link PartitionLog#findByTimestamp}. {@code bound} is at most the log end offset.
     */
    static Optional<TimestampAndOffset> find(
            LogReader reader,
            LogContents contents,
            PartitionIndex index,
            long timestampMillis,
            long bound)
            throws IOException {
        long from = contents.logStartOffset();
        while (from < bound && timestampMillis <= contents.tail().maxTimestampMillis()) {
            ByteBuffer batch = reader.batchByTime(timestampMillis, from, bound, index);
            if (batch == null) {
                break;
            }
            TimedRecords records = of(batch);
            Optional<TimestampAndOffset> found = records.first(timestampMillis, from);
            if (found.isPresent()) {
                return found.filter(record -> record.offset() < bound);
            }
            from = records.nextOffset();
        }
        return Optional.empty();
    }

    static TimedRecords of(ByteBuffer batch) {
        return new TimedRecords(RecordBatchHeader.read(batch, 0), batch);
    }

    long nextOffset() {
        return header.nextOffset();
    }

    /**
     * Finds the first record whose timestamp and offset are at least the given ones. The broker can
     * store a batch without parsing it, so its records may be unreadable. The result is then the
     * batch's first offset from {@code fromOffset} on, where a consumer misses nothing.
     *
     * @throws RejectedException OVERLOADED if too many large batches are being decompressed
     */
    public Optional<TimestampAndOffset> first(long timestampMillis, long fromOffset) {
        return search(records -> first(records, timestampMillis, fromOffset), fromOffset);
    }

    /**
     * The first record in {@code [fromOffset, bound)} with the largest timestamp, if that is at
     * least {@code floorMillis}. Unreadable records are treated as by {@link #first}.
     */
    public Optional<TimestampAndOffset> newest(long floorMillis, long fromOffset, long bound) {
        return search(
                records -> {
                    TimestampAndOffset newest = null;
                    long older = floorMillis - 1;
                    while (records.advance() && records.offset() < bound) {
                        if (records.offset() >= fromOffset && records.timestampMillis() > older) {
                            older = records.timestampMillis();
                            newest = new TimestampAndOffset(older, records.offset());
                        }
                    }
                    return Optional.ofNullable(newest);
                },
                fromOffset);
    }

    private Optional<TimestampAndOffset> search(
            Function<RecordReader, Optional<TimestampAndOffset>> search, long fromOffset) {
        try {
            return BatchLook.into(batch, search);
        } catch (RejectedException unreadable) {
            if (unreadable.code() == ErrorCode.OVERLOADED) {
                throw unreadable;
            }
            return Optional.of(
                    new TimestampAndOffset(
                            header.maxTimestamp(), Math.max(fromOffset, header.baseOffset())));
        }
    }

    private static Optional<TimestampAndOffset> first(
            RecordReader records, long timestampMillis, long fromOffset) {
        while (records.advance()) {
            if (records.timestampMillis() >= timestampMillis && records.offset() >= fromOffset) {
                return Optional.of(
                        new TimestampAndOffset(records.timestampMillis(), records.offset()));
            }
        }
        return Optional.empty();
    }
}
