package io.kq.broker.partition.core.leader;

/** Decides whether a follower has caught up enough to join the ISR (rule 18). */
@FunctionalInterface
public interface IsrJoin {

    /** Whether the replica, which is not in the ISR, has all that members must have. */
    boolean mayJoin(FollowerProgress progress, ReplicaView view, LeaderState state);

    /**
     * The registered incarnation (R12) has acknowledged, in this epoch, up to the high watermark
     * and the start of the epoch. The second matters because a new leader's high watermark may be
     * below committed records (R13). It has also applied the leader's deletions (R18).
     */
    IsrJoin CAUGHT_UP_IN_EPOCH =
            (progress, view, state) ->
                    progress.hasAcknowledged()
                            && progress.brokerEpoch() == view.brokerEpoch()
                            && progress.logStartOffset() >= state.logStartOffset()
                            && progress.endOffset() >= state.highWatermark()
                            && progress.endOffset() >= state.term().epochStartOffset();
}
