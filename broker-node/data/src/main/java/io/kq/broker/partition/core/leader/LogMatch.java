package io.kq.broker.partition.core.leader;

import io.kq.broker.partition.core.leader.LeaderInput.Subscribed;

/** Decides whether a follower's log is a prefix of the leader's (rule 5). */
@FunctionalInterface
public interface LogMatch {

    /** Whether all that the follower has is in the leader's log, or before its start. */
    boolean contains(Subscribed subscribed, LeaderState state);

    /**
     * The leader's log must have the follower's last epoch, and that epoch must reach the
     * follower's end (KIP-101, KIP-279). Nothing before the log start can be compared. An empty log
     * that starts after the leader's has no epoch to compare: it is trusted only from a replica
     * that may lead, and any other replica restarts its log.
     */
    LogMatch BY_EPOCH =
            (subscribed, state) -> {
                if (subscribed.endOffset() <= subscribed.logStartOffset()) {
                    return true;
                }
                if (subscribed.lastEpoch() < 0) {
                    return subscribed.endOffset() <= state.logEndOffset()
                            && state.mayLead(subscribed.replica(), subscribed.brokerEpoch());
                }
                return subscribed.ownEpoch() == subscribed.lastEpoch()
                        && subscribed.ownEpochEnd() >= subscribed.endOffset();
            };
}
