package io.kq.broker.fetch;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.ReadSource;
import io.kq.broker.partition.Watermarks;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.log.slice.EmptySlice;
import io.kq.log.slice.LogSlice;
import io.kq.log.slice.PendingSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.RecordBatchHeader;
import org.jspecify.annotations.Nullable;

/**
 * The result of a Kafka fetch for one partition.
 *
 * @param slice whole committed batches, either recently appended or CRC-checked; possibly empty.
 *     The receiver closes it.
 * @param marks the partition's watermarks; all -1 after a failure
 * @param divergence where the log diverges from what the consumer has read (KIP-320)
 * @param preferredReplica the follower that the consumer is to read from (KIP-392); -1: none
 */
public record SliceRead(
        LogSlice slice,
        Watermarks marks,
        @Nullable EpochEnd divergence,
        @Nullable RejectedException failure,
        int preferredReplica) {

    private static final Watermarks UNKNOWN = new Watermarks(-1, -1, -1, ReadSource.LEADER);

    SliceRead(
            LogSlice slice,
            Watermarks marks,
            @Nullable EpochEnd divergence,
            @Nullable RejectedException failure) {
        this(slice, marks, divergence, failure, -1);
    }

    /** A read without records that sends the consumer to a follower. */
    public static SliceRead redirected(long offset, Watermarks marks, int replica) {
        return new SliceRead(new EmptySlice(offset), marks, null, null, replica);
    }

    /** A read that has only an error. */
    public static SliceRead failed(RejectedException failure) {
        return new SliceRead(new EmptySlice(-1), UNKNOWN, null, failure);
    }

    /** Whether it has nothing but the empty batch that ends a compacted log. */
    public boolean isEmptyBatch() {
        return isEmptyBatch(slice);
    }

    static boolean isEmptyBatch(LogSlice slice) {
        return slice.sizeBytes() == RecordBatchHeader.SIZE_BYTES;
    }

    /** Closes the slice, and returns the read of a log that ends at the consumer's offset. */
    public SliceRead endingAt(long offset) {
        slice.close();
        return new SliceRead(
                new EmptySlice(offset),
                new Watermarks(offset, offset, marks.logStartOffset(), marks.source()),
                null,
                null);
    }

    /**
     * Whether the poll should stop waiting: the read failed, found a divergence, or left records
     * unread for a reason other than a download.
     */
    boolean isFinal(Isolation isolation) {
        return failure != null
                || divergence != null
                || (slice.nextOffset() < marks.end(isolation) && !(slice instanceof PendingSlice));
    }
}
