package io.kq.broker.partition.ack;

import io.kq.log.PartitionLog.AppendOutcome;

/**
 * An append that waits for its acknowledgement.
 *
 * @param deadlineNanos on the monotonic clock
 */
public record WaitingAck(AppendOutcome outcome, long deadlineNanos, AckListener listener) {

    /** The offset that the high watermark, or with acks=1 the leader's copy, must reach. */
    public long endOffset() {
        return outcome.nextOffset();
    }
}
