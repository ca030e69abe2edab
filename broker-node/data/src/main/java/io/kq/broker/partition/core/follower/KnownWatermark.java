package io.kq.broker.partition.core.follower;

import io.kq.protocol.history.History;

/**
 * The high watermark as a follower knows it.
 *
 * @param offset the highest that a leader has sent, capped at the log end. Invariant: decreases
 *     only after an unclean election (rules 7 and 10)
 * @param epoch the latest leader epoch in which a leader sent this offset or a higher one
 * @param told the highest that the leader has sent in the current subscription, which may be above
 *     the log end
 */
public record KnownWatermark(long offset, int epoch, long told) {

    /** The value before any leader has sent a high watermark. */
    public static final KnownWatermark NONE = new KnownWatermark(0, -1, 0);

    /**
     * The high watermark that this replica starts from as the leader of {@code leaderEpoch} (rule
     * 15). The winner of an unclean election defines what is committed from then on. A later leader
     * that has not replicated from that winner may still have records that the election discarded,
     * and it must commit them again before consumers see them.
     */
    public long asLeader(int leaderEpoch, History history, long logStart) {
        KnownWatermark valid = history.beganIn(leaderEpoch) ? this : in(history, logStart);
        return Math.max(valid.offset(), logStart);
    }

    /**
     * Applies a high watermark from the leader of {@code leaderEpoch}, capped at {@code logEnd}.
     */
    KnownWatermark raised(long leaderHighWatermark, int leaderEpoch, long logEnd) {
        long highest = Math.max(told, leaderHighWatermark);
        long reached = Math.min(highest, logEnd);
        return reached >= offset
                ? new KnownWatermark(reached, leaderEpoch, highest)
                : new KnownWatermark(offset, epoch, highest);
    }

    /**
     * Falls back to the log start if the offset was learned before the unclean election that began
     * {@code history}. The new leader may have committed less than this log has, and its ISR
     * members may have no more than that on disk.
     */
    KnownWatermark in(History history, long logStart) {
        return history.includes(epoch) ? this : new KnownWatermark(logStart, epoch, told);
    }

    /** Resets {@link #told} for a new subscription. */
    KnownWatermark untold() {
        return new KnownWatermark(offset, epoch, 0);
    }

    /** Clamps the offset to a log that has changed. The epoch stays the same. */
    KnownWatermark within(LogEnds log) {
        if (offset > log.endOffset()) {
            return new KnownWatermark(log.endOffset(), epoch, 0);
        }
        return offset < log.startOffset()
                ? new KnownWatermark(log.startOffset(), epoch, told)
                : this;
    }
}
