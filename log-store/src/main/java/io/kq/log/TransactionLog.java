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
    /**
     * Whether the leader must ask the transaction coordinator to confirm that this partition is in
     * the producer's transaction before it appends this batch, like Kafka's partition verification.
     * The batch is then appended with the origin {@link AppendOrigin.Enlisted}.
     */
    boolean needsEnlisting(RecordBatchHeader header);

    /**
     * Whether the log knows enough of this producer's markers to detect a stale confirmation: one
     * that a deposed coordinator gave for a transaction that has already ended. See {@link
     * AppendOrigin.Enlisted}.
     */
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

    /**
     * Whether {@link #readCommitted} from this offset is unlikely to wait for the disk, so that an
     * event loop may call it. Never blocks.
     */
    boolean isHot(long fromOffset);

    /** Returns the first offset of each open transaction, by producer id. */
    Map<Long, Long> openTransactions();

    /**
     * Moves {@code endOffset} back past the transaction markers that directly precede it, and so
     * returns the offset after the last data record. Only the log's newest markers are known; if
     * none of them precedes {@code endOffset}, it is returned unchanged.
     */
    long withoutLastMarkers(long endOffset);
}
