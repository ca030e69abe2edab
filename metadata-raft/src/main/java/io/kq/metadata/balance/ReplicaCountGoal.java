package io.kq.metadata.balance;

import io.kq.protocol.balance.MoveReason;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' replica counts differ by at most one. Each move goes from the broker with the most
 * to one with the fewest, so no replica moves that could have stayed.
 */
final class ReplicaCountGoal implements Goal {

    /** No replica of the broker may move to the rack. Spares a scan for each broker in it. */
    private record Blocked(int brokerId, int rack) {}

    private final ClusterModel model;
    private final Set<Blocked> blocked = new HashSet<>();

    /**
     * By topic index: how many more replicas the source has than the target. Zero between moves.
     */
    private final int[] topicSkew;

    ReplicaCountGoal(ClusterModel model) {
        this.model = model;
        this.topicSkew = new int[model.topicCount];
    }

    @Override
    public boolean mayBeViolated() {
        return model.exceedsTolerance(host -> host.replicas);
    }

    @Override
    public void plan(PlanDraft draft) {
        double tolerated = model.toleratedGap(host -> host.replicas);
        draft.even(
                Comparator.comparingInt(host -> host.replicas),
                (source, ascending) -> shed(source, ascending, tolerated, draft));
    }

    private boolean shed(Host source, List<Host> ascending, double tolerated, PlanDraft draft) {
        for (Host target : ascending) {
            int gap = source.replicas - target.replicas;
            if (gap < 2 || source.movable.isEmpty()) {
                return false;
            }
            Assignment partition = isOpen(source, target) ? choose(source, target) : null;
            if (partition != null) {
                if (gap > tolerated) {
                    draft.markExceedsTolerance();
                }
                String explanation =
                        "broker "
                                + source.id
                                + " has "
                                + source.replicas
                                + " replicas, broker "
                                + target.id
                                + " has "
                                + target.replicas;
                draft.move(partition, source.id, target, MoveReason.REPLICA_COUNT, explanation);
                return true;
            }
        }
        return false;
    }

    private boolean isOpen(Host source, Host target) {
        Blocked route = new Blocked(source.id, model.racks.of(target.id));
        if (!target.hasRoomFor(0) || blocked.contains(route)) {
            return false;
        }
        boolean open =
                source.movable.stream()
                        .anyMatch(
                                partition ->
                                        model.racks.allows(
                                                partition.replicas, source.id, target.id));
        if (!open) {
            blocked.add(route);
        }
        return open;
    }

    /**
     * Prefers a topic of which the source has clearly more, so that a new broker gets a share of
     * every topic. Among those it takes the size that evens out disk use along with the counts.
     */
    private @Nullable Assignment choose(Host source, Host target) {
        double surplus = Math.max(0, source.surplusOver(target));
        double idealBytes = surplus / ((source.replicas - target.replicas) / 2.0);
        source.movable.forEach(partition -> topicSkew[partition.topicIndex]++);
        target.movable.forEach(partition -> topicSkew[partition.topicIndex]--);
        Assignment best = null;
        int bestRank = -1;
        double bestDistance = 0;
        for (Assignment partition : source.movable) {
            // A replica above twice the surplus would leave disk use less even than it is.
            int rank =
                    partition.bytes > 2 * surplus
                            ? 0
                            : Math.max(0, Math.min(2, topicSkew[partition.topicIndex]));
            double distance = Math.abs(partition.bytes - idealBytes);
            boolean better = rank > bestRank || (rank == bestRank && distance < bestDistance);
            if (better && model.canMove(partition, source, target)) {
                best = partition;
                bestRank = rank;
                bestDistance = distance;
            }
        }
        source.movable.forEach(partition -> topicSkew[partition.topicIndex] = 0);
        target.movable.forEach(partition -> topicSkew[partition.topicIndex] = 0);
        return best;
    }
}
