package io.kq.broker.partition.core.leader;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;

/** An event that {@link LeaderCore} handles. */
public sealed interface LeaderInput {

    /** The leader wrote to its log, up to {@code logEndOffset}. */
    record Appended(long logEndOffset) implements LeaderInput {}

    /** The leader's log is on the disk up to {@code endOffset}. */
    record BecameDurable(long endOffset) implements LeaderInput {}

    /** The leader has durably deleted its records before {@code logStartOffset}. */
    record StartAdvanced(long logStartOffset) implements LeaderInput {}

    /** The topic's {@code flush} setting changed. With fsync, only synced records count. */
    record FlushChanged(boolean fsync) implements LeaderInput {}

    /**
     * A follower asks to replicate from its log end.
     *
     * @param brokerEpoch the follower's broker epoch
     * @param generation increases with each subscription of one incarnation of the follower
     * @param leaderEpoch the follower's current leader epoch
     * @param endOffset the follower's log end offset
     * @param lastEpoch the epoch of the follower's last batch, or -1 if its log is empty
     * @param ownEpoch the largest epoch in the leader's log that is not above {@code lastEpoch}, or
     *     -1
     * @param ownEpochEnd the end of {@code ownEpoch} in the leader's log
     * @param logStartOffset the leader's log start offset
     */
    record Subscribed(
            int replica,
            long brokerEpoch,
            long generation,
            int leaderEpoch,
            long endOffset,
            int lastEpoch,
            int ownEpoch,
            long ownEpochEnd,
            long logStartOffset)
            implements LeaderInput {}

    /**
     * A follower cancelled its subscription, or its stream ended.
     *
     * @param brokerEpoch the follower's broker epoch
     */
    record Unsubscribed(int replica, long brokerEpoch, long generation) implements LeaderInput {}

    /**
     * A follower reports the offset up to which it has replicated.
     *
     * @param brokerEpoch the follower's broker epoch
     * @param generation the generation of its subscription
     * @param leaderEpoch the follower's current leader epoch
     * @param logStartOffset the follower has durably deleted all records before this offset
     * @param failed the follower's disk accepts no more writes
     */
    record Acknowledged(
            int replica,
            long brokerEpoch,
            long generation,
            int leaderEpoch,
            long endOffset,
            long logStartOffset,
            boolean failed)
            implements LeaderInput {

        /**
         * The log start of a 0.1.0 follower, which reports none. It never delays a deletion, or
         * deletions would fail during an upgrade.
         */
        public static final long START_NOT_REPORTED = Long.MAX_VALUE;
    }

    /** The metadata image changed the partition, or a broker that has a replica of it. */
    record ViewChanged(IsrView isr) implements LeaderInput {}

    /** The outcome of an ISR proposal. */
    record ProposalAnswered(long number, Outcome outcome) implements LeaderInput {}

    /** {@code lost} is true if no controller has responded for a session timeout. */
    record ControllerReach(boolean lost) implements LeaderInput {}

    /** {@code failed} is true if the leader's data directory accepts no writes. */
    record StorageHealth(boolean failed) implements LeaderInput {}

    /** A periodic tick, at which lagging followers are proposed for removal from the ISR. */
    record Ticked() implements LeaderInput {}

    /** Another leader was elected, the topic is gone, or the node stops. */
    record Resigned() implements LeaderInput {}
}
