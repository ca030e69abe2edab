package io.kq.metadata.record;

import java.util.Collection;
import java.util.List;

/**
 * What a new controller needs to continue a run. The rest of the plan is made again.
 *
 * @param active false: the counts are those of the last run
 * @param requestedAtMillis when an operator asked for the run; 0 if it started by itself
 * @param moves reassignments that the balancer has started and not yet seen end
 */
public record BalancerRun(
        boolean active,
        long requestedAtMillis,
        List<PartitionMove> moves,
        long completedMoves,
        long completedBytes) {

    public static final BalancerRun NONE = new BalancerRun(false, 0, List.of(), 0, 0);

    public BalancerRun {
        moves = List.copyOf(moves);
    }

    /** Whether an operator's run is in progress. */
    public boolean isRequested() {
        return active && requestedAtMillis > 0;
    }

    /** Continues this run if it is active, and otherwise starts counting from zero. */
    public BalancerRun started(long requestedAt) {
        return active
                ? new BalancerRun(true, requestedAt, moves, completedMoves, completedBytes)
                : new BalancerRun(true, requestedAt, moves, 0, 0);
    }

    public BalancerRun ended() {
        return new BalancerRun(false, 0, moves, completedMoves, completedBytes);
    }

    /** The same with other moves in progress, and with {@code completed} counted. */
    public BalancerRun with(Collection<PartitionMove> inProgress, List<PartitionMove> completed) {
        return new BalancerRun(
                active,
                requestedAtMillis,
                List.copyOf(inProgress),
                completedMoves + completed.size(),
                completedBytes + completed.stream().mapToLong(PartitionMove::copiedBytes).sum());
    }
}
