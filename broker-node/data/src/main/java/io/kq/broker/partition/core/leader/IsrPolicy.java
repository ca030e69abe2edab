package io.kq.broker.partition.core.leader;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes the ISR that the leader should propose. A follower leaves if it lags or its disk has
 * failed, since it would stall the high watermark (rule 17), and joins once it has caught up (rule
 * 18). A leader whose own disk has failed removes itself, so that another member is elected (rule
 * 31).
 */
final class IsrPolicy {

    private final LagBounds bounds;

    IsrPolicy(LagBounds bounds) {
        this.bounds = bounds;
    }

    /** The desired members. Returns the committed list itself if no member joins or leaves. */
    List<Integer> wanted(LeaderState state, long nowNanos) {
        List<Integer> committed = state.isr().committed();
        if (state.storageFailed()) {
            return committed.size() > 1 ? withoutLeader(state) : committed;
        }
        List<Integer> wanted = new ArrayList<>();
        for (ReplicaView view : state.isr().replicas()) {
            if (isWanted(view, state, nowNanos)) {
                wanted.add(view.replica());
            }
        }
        if (wanted.size() == committed.size() && committed.containsAll(wanted)) {
            return committed;
        }
        return withoutUnproposable(wanted, state);
    }

    private boolean isWanted(ReplicaView view, LeaderState state, long nowNanos) {
        if (view.replica() == state.term().nodeId()) {
            return true;
        }
        FollowerProgress progress = state.follower(view.replica());
        if (progress == null
                || progress.failed()
                || progress.isLagging(state.logEndOffset(), nowNanos, bounds)) {
            return false;
        }
        return state.isr().committed().contains(view.replica())
                || (view.mayJoin() && progress.subscribed() && hasCaughtUp(progress, view, state));
    }

    /**
     * Whether the follower's registered incarnation has acknowledged, in this epoch, up to the high
     * watermark and the start of the epoch. The second matters because a new leader's high
     * watermark may be below committed records. The follower must also have applied the leader's
     * deletions.
     */
    private static boolean hasCaughtUp(
            FollowerProgress progress, ReplicaView view, LeaderState state) {
        return progress.hasAcknowledged()
                && progress.brokerEpoch() == view.brokerEpoch()
                && progress.logStartOffset() >= state.logStartOffset()
                && progress.endOffset() >= state.highWatermark()
                && progress.endOffset() >= state.term().epochStartOffset();
    }

    private static List<Integer> withoutLeader(LeaderState state) {
        List<Integer> rest = new ArrayList<>(state.isr().committed());
        rest.remove(/* element */ (Integer) state.term().nodeId());
        return withoutUnproposable(rest, state);
    }

    /**
     * Drops the followers that a proposal may not name, such as those that are fenced or shutting
     * down. The controller removes them itself, and could reject the proposal.
     */
    private static List<Integer> withoutUnproposable(List<Integer> wanted, LeaderState state) {
        List<Integer> rest = new ArrayList<>(wanted);
        rest.removeIf(replica -> {
            ReplicaView view = state.isr().replica(replica);
            return replica != state.term().nodeId() && (view == null || !view.mayJoin());
        });
        return rest.isEmpty() ? state.isr().committed() : rest;
    }
}
