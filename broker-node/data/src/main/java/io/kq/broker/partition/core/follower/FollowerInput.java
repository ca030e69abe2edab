package io.kq.broker.partition.core.follower;

/**
 * An event that {@link FollowerCore} handles. A {@code generation} is the sequence number of one of
 * the follower's subscriptions.
 */
public sealed interface FollowerInput {

    /** The metadata image shows this leader, or no leader to follow. */
    record LeaderChanged(FollowedLeader leader) implements FollowerInput {}

    /**
     * The leader sent records or watermarks, which also means that it accepted the subscription.
     *
     * @param generation the generation of that subscription
     * @param baseOffset the base offset of the first batch, or {@link #NO_DATA}
     * @param leaderLogStart the leader's log start offset
     * @param spansLogStart the first batch has records both before and from {@code leaderLogStart}
     */
    record Pushed(
            long generation,
            int leaderEpoch,
            long baseOffset,
            long leaderHighWatermark,
            long leaderLogStart,
            boolean spansLogStart)
            implements FollowerInput {

        public static final long NO_DATA = -1;

        public Pushed(
                long generation,
                int leaderEpoch,
                long baseOffset,
                long leaderHighWatermark,
                long leaderLogStart) {
            this(generation, leaderEpoch, baseOffset, leaderHighWatermark, leaderLogStart, false);
        }

        public boolean hasData() {
            return baseOffset != NO_DATA;
        }
    }

    /**
     * The leader reports that this log diverges from its own.
     *
     * @param epoch the largest epoch in the leader's log that is not above the follower's last one.
     *     If there is none, it is -1 and {@code endOffset} is the leader's log start
     * @param endOffset the end of {@code epoch} in the leader's log
     * @param ownEpoch the largest epoch in the follower's log that is not above {@code epoch}
     * @param ownEpochEnd the end of {@code ownEpoch} in the follower's log
     */
    record Diverged(
            long generation,
            int leaderEpoch,
            int epoch,
            long endOffset,
            int ownEpoch,
            long ownEpochEnd)
            implements FollowerInput {}

    /** The leader ended the subscription, or cannot be reached. */
    record SubscriptionLost(long generation) implements FollowerInput {}

    /** Pushed batches were appended, and the log now ends at {@code endOffset}. */
    record Appended(long endOffset, int lastEpoch) implements FollowerInput {}

    /** The log rejected a pushed batch, for example as corrupt or out of order. */
    record PushRefused() implements FollowerInput {}

    /**
     * Compaction has removed a marker or tombstone that this log may need, so it has to be copied
     * again.
     *
     * @param leaderLogStart first offset that the leader still has
     */
    record MissedRemoval(long leaderLogStart) implements FollowerInput {}

    /** The log is on the disk up to {@code endOffset}. */
    record BecameDurable(long endOffset) implements FollowerInput {}

    /** The records before {@code startOffset} are durably deleted. */
    record StartAdvanced(long startOffset) implements FollowerInput {}

    /** A change to the log, such as a truncation, has ended and left it in this state. */
    record LogChanged(LogEnds log) implements FollowerInput {}

    /**
     * The controller elects this replica once its log starts at {@code startOffset} (rule 24).
     *
     * @param leaderEpoch the epoch in which the controller compared the logs
     */
    record LogStartRequired(int leaderEpoch, long startOffset) implements FollowerInput {}

    /** {@code failed} is true if the data directory accepts no writes. */
    record StorageHealth(boolean failed) implements FollowerInput {}

    /**
     * The topic's {@code flush} setting changed. With fsync, only synced records are acknowledged.
     */
    record FlushChanged(boolean fsync) implements FollowerInput {}

    /** The timer of a {@link FollowerEffect.WakeAt} has fired. */
    record Ticked() implements FollowerInput {}
}
