package io.kq.broker.partition.ack;

import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.protocol.RejectedException;

/**
 * Receives the outcome of one append, exactly once. It is called on the thread that caused the
 * outcome, never under a partition lock, and must be short and must not block.
 */
public interface AckListener {

    /**
     * The batch is stored as its {@link Acks} require.
     *
     * @param logStartOffset first offset that still exists in the partition
     */
    void onAcknowledged(AppendOutcome outcome, long logStartOffset);

    /** The batch was appended, but may or may not survive. {@code reason} is indefinite. */
    void onAbandoned(RejectedException reason);

    /**
     * Signals that the outcomes delivered so far, possibly of several batches, should be sent now.
     * May be called more than once.
     */
    void onTurnEnd();
}
