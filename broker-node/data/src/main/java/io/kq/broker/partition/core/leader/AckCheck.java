package io.kq.broker.partition.core.leader;

import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;

/** Decides whether a follower's acknowledgement counts for the high watermark (rule 13). */
@FunctionalInterface
public interface AckCheck {

    /** Whether the acknowledgement describes the follower's current log. */
    boolean counts(Acknowledged acknowledged, FollowerProgress progress, LeaderState state);

    /**
     * Requires the leader's epoch (R11), the registered broker epoch (R12) and the current
     * generation, because the follower may have truncated or lost records since an earlier one. The
     * offset must also be within the leader's log.
     */
    AckCheck STRICT =
            (acknowledged, progress, state) ->
                    acknowledged.leaderEpoch() == state.term().leaderEpoch()
                            && acknowledged.brokerEpoch() == progress.brokerEpoch()
                            && acknowledged.generation() == progress.generation()
                            && acknowledged.endOffset() <= state.logEndOffset();
}
