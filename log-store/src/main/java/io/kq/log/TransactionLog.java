package io.kq.log;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import java.util.List;
import java.util.Map;

/**
 * The transactional operations of a {@link PartitionLog}. The caller must hold the partition's lock
 * for {@link #append}. All other methods may be called on any thread.
 */
public interface TransactionLog {
    /** Whether a transactional batch can be appended only as {@link AppendOrigin.Enlisted}. */
    boolean needsEnlisting(RecordBatchHeader header);

    /** Whether the producer's confirmation {@linkplain AppendOrigin.Enlisted may be stale}. */
    boolean detectsStaleConfirmation(long producerId);

    /**
     * As {@link PartitionLog#appendRun}, for batches that may open a transaction and for markers. A
     * marker whose effect the log already has is not written: its outcome is a duplicate that ends
     * at the log end offset.
     *
     * @throws io.kq.protocol.RejectedException also INVALID_TXN_STATE, and for an operator's marker
     *     TRANSACTION_COORDINATOR_FENCED
     */
    List<AppendOutcome> append(
            List<BatchBytes> batches, AppendOrigin origin, int leaderEpoch, long nowMillis);

    /**
     * The offset below which every transaction has its marker below the high watermark. It is at
     * most the high watermark, and may be below the log start offset.
     */
    long lastStableOffset(long highWatermark);

    /**
     * As {@link PartitionLog#read}, with the slice's {@linkplain LogSlice#abortedTransactions
     * aborted transactions}.
     *
     * @param upperBound at most the last stable offset
     */
    LogSlice readCommitted(long fromOffset, long upperBound, int maxBytes);

    /** As {@link PartitionLog#isHot}, for {@link #readCommitted}. Never blocks. */
    boolean isHot(long fromOffset);

    /** The first offset of each transaction without a marker, by producer id. */
    Map<Long, Long> openTransactions();

    /** Where the records below {@code endOffset} end, if the log's newest markers follow them. */
    long withoutLastMarkers(long endOffset);
}
