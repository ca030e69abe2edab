package io.kq.broker.partition.ack;

import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.producer.AppendOrigin;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to append one batch to a partition's leader.
 *
 * @param batch valid only as long as the request that carried it
 * @param wanted the required acks
 * @param timeoutNanos how long {@code listener} may wait for its acknowledgement
 * @param listener null if nobody waits ({@link Acks#NONE})
 * @param needsMinIsr whether it is rejected below {@code min.insync.replicas}
 */
public record PendingAppend(
        BatchBytes batch,
        Acks wanted,
        long timeoutNanos,
        @Nullable AckListener listener,
        boolean needsMinIsr,
        AppendOrigin origin) {

    /** Creates a producer's append that is rejected below {@code min.insync.replicas}. */
    public PendingAppend(
            BatchBytes batch, Acks wanted, long timeoutNanos, @Nullable AckListener listener) {
        this(batch, wanted, timeoutNanos, listener, true, AppendOrigin.PRODUCER);
    }

    /**
     * Appends the first of {@code offers} and any following ones that fit in the same write, and
     * returns their outcomes. All must have the {@linkplain #isLike same options}.
     */
    public static List<AppendOutcome> append(
            List<PendingAppend> offers, PartitionLog log, int leaderEpoch, long nowMillis) {
        AppendOrigin origin = offers.get(0).origin;
        return origin.equals(AppendOrigin.PRODUCER)
                ? log.appendRun(batches(offers), leaderEpoch, nowMillis)
                : log.transactions().append(batches(offers), origin, leaderEpoch, nowMillis);
    }

    private static List<BatchBytes> batches(List<PendingAppend> offers) {
        List<BatchBytes> batches = new ArrayList<>(offers.size());
        for (int i = 0; i < offers.size(); i++) {
            batches.add(offers.get(i).batch());
        }
        return batches;
    }

    /** A copy with other bytes and another origin. */
    public PendingAppend with(BatchBytes bytes, AppendOrigin newOrigin) {
        return new PendingAppend(bytes, wanted, timeoutNanos, listener, needsMinIsr, newOrigin);
    }

    /** Whether both have the same options and origin, so that they can be appended together. */
    public boolean isLike(PendingAppend other) {
        return wanted == other.wanted
                && timeoutNanos == other.timeoutNanos
                && needsMinIsr == other.needsMinIsr
                && origin.equals(other.origin);
    }

    /** Enqueues the listener, if there is one, after the batch was appended. */
    public void enqueueIn(AckQueue queue, AppendOutcome outcome, long deadlineNanos) {
        if (listener != null) {
            queue.add(wanted, new WaitingAck(outcome, deadlineNanos, listener));
        }
    }
}
