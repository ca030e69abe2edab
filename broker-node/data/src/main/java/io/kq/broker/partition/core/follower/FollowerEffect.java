package io.kq.broker.partition.core.follower;

/**
 * An action that the caller of {@link FollowerCore#step} must take, in the order given. A {@code
 * generation} is the sequence number of one of the follower's subscriptions.
 */
public sealed interface FollowerEffect {

    /** Subscribes to the leader's log from the follower's log end. */
    record Subscribe(int leader, long generation, int leaderEpoch, long endOffset, int lastEpoch)
            implements FollowerEffect {}

    /** Cancels a subscription. */
    record Unsubscribe(int leader, long generation) implements FollowerEffect {}

    /** Appends the pushed batches; {@link FollowerInput.Appended} follows. */
    record Take() implements FollowerEffect {}

    /**
     * Truncates the log; {@link FollowerInput.LogChanged} follows.
     *
     * @param toLogStart the offset is the leader's log start or this log's, so everything before it
     *     is deleted. It may then be inside a batch of this log, which is emptied instead
     */
    record Cut(long endOffset, boolean toLogStart) implements FollowerEffect {
        public Cut(long endOffset) {
            this(endOffset, false);
        }
    }

    /**
     * Replaces the log with an empty one that starts at an offset, and marks it as a prefix of this
     * epoch's leader's log; {@link FollowerInput.LogChanged} follows.
     */
    record Restart(long startOffset, int leaderEpoch) implements FollowerEffect {}

    /**
     * Saves a history mark, a durable record that the log is a prefix of the log of this epoch's
     * leader; {@link FollowerInput.LogChanged} follows.
     */
    record SaveMark(int leaderEpoch) implements FollowerEffect {}

    /**
     * Deletes the records before an offset while nobody leads; {@link FollowerInput.LogChanged}
     * follows.
     */
    record DeleteBefore(long startOffset) implements FollowerEffect {}

    /**
     * Replaces the log with the first pushed batch, and deletes that batch's records before {@code
     * startOffset}; {@link FollowerInput.LogChanged} follows.
     */
    record RestartInBatch(long startOffset) implements FollowerEffect {}

    /** Deletes the records before an offset; {@link FollowerInput.StartAdvanced} follows. */
    record AdvanceLogStart(long startOffset) implements FollowerEffect {}

    /** Reports the replicated end, the durable log start and any disk failure to the leader. */
    record Acknowledge(
            int leader,
            long generation,
            int leaderEpoch,
            long endOffset,
            long logStartOffset,
            boolean failed)
            implements FollowerEffect {}

    /** Schedules a {@link FollowerInput.Ticked} for this time. */
    record WakeAt(long nanos) implements FollowerEffect {}

    /**
     * Reports that replication has stopped, because it would truncate committed records.
     *
     * @param cutOffset the offset at which this log diverges from the leader's
     */
    record Halt(long cutOffset, long highWatermark) implements FollowerEffect {}
}
