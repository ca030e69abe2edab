package io.kq.broker.partition.core.leader;

/**
 * A leader's immutable record of one follower's replication progress in the current epoch.
 *
 * @param brokerEpoch the follower's registered broker epoch; no other incarnation counts
 * @param generation the sequence number of its latest subscription, or 0 before the first
 * @param endOffset the end that it acknowledged in this epoch and generation, or {@link #NO_END}.
 *     Invariant: never decreases within a generation
 * @param logStartOffset the durable log start that it reported with {@code endOffset}
 * @param caughtUpNanos the latest time at which the leader's log ended at an offset that the
 *     follower has now reached, like Kafka's {@code lastCaughtUpTimeMs}
 * @param markOffset the leader's log end at {@code markNanos}. When the follower reaches it, {@code
 *     caughtUpNanos} advances to that time
 * @param subscribed whether it has an active subscription
 * @param failed it has reported that its disk accepts no more writes
 */
public record FollowerProgress(
        int replica,
        long brokerEpoch,
        long generation,
        long endOffset,
        long logStartOffset,
        long caughtUpNanos,
        long markOffset,
        long markNanos,
        boolean subscribed,
        boolean failed) {

    /** It has not acknowledged anything in this epoch and generation. */
    public static final long NO_END = -1;

    /** A follower that has not subscribed yet. Its lag counts from now. */
    static FollowerProgress unheard(int replica, long brokerEpoch, long logEnd, long nowNanos) {
        return new FollowerProgress(
                replica, brokerEpoch, 0, NO_END, 0, nowNanos, logEnd, nowNanos, false, false);
    }

    public boolean hasAcknowledged() {
        return endOffset != NO_END;
    }

    /** Starts a new subscription, which voids the acknowledgements of the previous one. */
    FollowerProgress subscribed(long newGeneration) {
        return new FollowerProgress(
                replica,
                brokerEpoch,
                newGeneration,
                NO_END,
                0,
                caughtUpNanos,
                markOffset,
                markNanos,
                true,
                false);
    }

    /** Ends the subscription. The follower still has the records that it acknowledged. */
    FollowerProgress unsubscribed() {
        return new FollowerProgress(
                replica,
                brokerEpoch,
                generation,
                endOffset,
                logStartOffset,
                caughtUpNanos,
                markOffset,
                markNanos,
                false,
                failed);
    }

    FollowerProgress acknowledged(long offset, long logEnd, long nowNanos) {
        long end = Math.max(endOffset, offset);
        if (end >= logEnd) {
            return at(end, nowNanos, logEnd, nowNanos);
        }
        return end >= markOffset
                ? at(end, markNanos, logEnd, nowNanos)
                : at(end, caughtUpNanos, markOffset, markNanos);
    }

    /** Records that the follower was caught up until now, when the leader's log grows. */
    FollowerProgress leftBehindAt(long logEnd, long nowNanos) {
        return at(endOffset, nowNanos, logEnd, nowNanos);
    }

    FollowerProgress startingAt(long offset) {
        return offset <= logStartOffset
                ? this
                : new FollowerProgress(
                        replica,
                        brokerEpoch,
                        generation,
                        endOffset,
                        offset,
                        caughtUpNanos,
                        markOffset,
                        markNanos,
                        subscribed,
                        failed);
    }

    FollowerProgress withFailure() {
        return new FollowerProgress(
                replica,
                brokerEpoch,
                generation,
                endOffset,
                logStartOffset,
                caughtUpNanos,
                markOffset,
                markNanos,
                subscribed,
                true);
    }

    private FollowerProgress at(long end, long caughtUp, long nextMark, long nextMarkNanos) {
        return new FollowerProgress(
                replica,
                brokerEpoch,
                generation,
                end,
                logStartOffset,
                caughtUp,
                nextMark,
                nextMarkNanos,
                subscribed,
                failed);
    }

    /** Whether it has been behind the leader's log end for longer than allowed. */
    boolean isLagging(long logEnd, long nowNanos, LagBounds bounds) {
        long allowed = subscribed ? bounds.lagMaxNanos() : bounds.absenceMaxNanos();
        return endOffset < logEnd && nowNanos - caughtUpNanos > allowed;
    }
}
