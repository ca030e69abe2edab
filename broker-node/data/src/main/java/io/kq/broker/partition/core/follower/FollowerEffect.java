package io.kq.broker.partition.core.follower;

/** What the shell has to do after a step, in this order. */
public sealed interface FollowerEffect {

    /** Asks the leader for its log from the own end on. */
    record Subscribe(int leader, long generation, int leaderEpoch, long endOffset, int lastEpoch)
            implements FollowerEffect {}

    /** Tells the leader that nothing more is wanted of a subscription. */
    record Unsubscribe(int leader, long generation) implements FollowerEffect {}

    /** Appends what was pushed; {@link FollowerInput.Appended} follows. */
    record Take() implements FollowerEffect {}

    /**
     * Cuts the log; {@link FollowerInput.LogChanged} follows.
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
     * Marks the log as a prefix of this epoch's leader's log; {@link FollowerInput.LogChanged}
     * follows.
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

    /** Tells the leader how far this replica has the log. */
    record Acknowledge(
            int leader,
            long generation,
            int leaderEpoch,
            long endOffset,
            long logStartOffset,
            boolean failed)
            implements FollowerEffect {}

    /** Sees to it that {@link FollowerInput.Ticked} comes at that time. */
    record WakeAt(long nanos) implements FollowerEffect {}

    /**
     * Reports that this replica stands still: to go on it would have to cut committed records.
     *
     * @param cutOffset where the leader's log and this one part
     */
    record Halt(long cutOffset, long highWatermark) implements FollowerEffect {}
}
