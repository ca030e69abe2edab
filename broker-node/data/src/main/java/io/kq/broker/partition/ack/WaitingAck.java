package io.kq.broker.partition.ack;

import io.kq.log.PartitionLog.AppendOutcome;

/**
 * An append whose asker waits.
 *
 * @param deadlineNanos on the monotonic clock
 */
public record WaitingAck(AppendOutcome outcome, long deadlineNanos, AckListener listener) {

    /** The offset that must be reached. */
    public long endOffset() {
        return outcome.nextOffset();
    }
}
