package io.kq.broker.partition.core.leader;

/**
 * An action that the caller of {@link LeaderCore#step} must take. Any callbacks run after the
 * partition lock is released. A {@code generation} is the sequence number of one of a follower's
 * subscriptions.
 */
public sealed interface LeaderEffect {

    /** Acknowledges the {@code acks=1} writes that end at or below {@code endOffset}. */
    record AnswerLeaderAcks(long endOffset) implements LeaderEffect {}

    /**
     * Acknowledges the {@code acks=all} writes that end at or below {@code highWatermark}, and
     * wakes consumers and followers.
     */
    record AnswerCommitted(long highWatermark) implements LeaderEffect {}

    /**
     * Fails all pending appends with an unknown outcome when the leader resigns, because the next
     * leader may truncate them.
     */
    record AbandonWaiting() implements LeaderEffect {}

    /** Starts to push the log to a follower, from {@code fromOffset} on. */
    record Push(int replica, long generation, long fromOffset) implements LeaderEffect {}

    /**
     * Tells a follower where its log diverges from the leader's, and ends the subscription.
     *
     * @param epoch the largest epoch in the leader's log that is not above the follower's last one
     * @param endOffset the end of that epoch in the leader's log
     */
    record TellDiverged(int replica, long generation, int epoch, long endOffset)
            implements LeaderEffect {}

    /** Rejects or ends a subscription. */
    record Refuse(int replica, long generation, Refusal reason) implements LeaderEffect {}

    /** Sends an ISR proposal. Its outcome returns as {@link LeaderInput.ProposalAnswered}. */
    record Propose(IsrProposal proposal) implements LeaderEffect {}
}
