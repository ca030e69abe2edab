package io.kq.metadata.balance;

import io.kq.metadata.placement.Shuffler;
import io.kq.protocol.balance.MoveReason;
import java.util.ArrayList;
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

    /** A sample of this many finds a good replica on a broker that has thousands. */
    private static final int CANDIDATES = 128;

    private final ClusterModel model;
    private final Set<Blocked> blocked = new HashSet<>();

    ReplicaCountGoal(ClusterModel model) {
        this.model = model;
    }

    @Override
    public boolean mayBeViolated() {
        return model.exceedsTolerance(host -> host.replicas);
    }

    @Override
    public void plan(PlanDraft draft) {
        double tolerated = model.toleratedGap(host -> host.replicas);
        int replicationFactor =
                model.hosts.stream()
                        .flatMap(host -> host.movable.stream())
                        .mapToInt(partition -> partition.replicas.size())
                        .max()
                        .orElse(1);
        draft.even(
                Comparator.comparingInt(host -> host.replicas),
                (source, ascending) ->
                        shed(source, shuffleTies(ascending, replicationFactor), tolerated, draft));
    }

    /**
     * Varies the order of the least loaded brokers. In the order of ids, brokers that join together
     * would receive the replicas of the same partitions, round after round, and form fixed sets.
     */
    private static List<Host> shuffleTies(List<Host> ascending, int replicationFactor) {
        int fewest = ascending.get(0).replicas;
        int tied = (int) ascending.stream().takeWhile(host -> host.replicas == fewest).count();
        // The order matters only if partitions have peers and these brokers can form several sets.
        if (replicationFactor == 1 || tied <= replicationFactor) {
            return ascending;
        }
        List<Host> shuffled = new ArrayList<>(ascending);
        new Shuffler((long) fewest << Integer.SIZE | tied).shuffle(shuffled.subList(0, tied));
        return shuffled;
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
                        .anyMatch(partition ->
                                model.racks.allows(partition.replicas, source.id, target.id));
        if (!open) {
            blocked.add(route);
        }
        return open;
    }

    private @Nullable Assignment choose(Host source, Host target) {
        int stride = Math.max(1, source.movable.size() / CANDIDATES);
        Assignment best = null;
        for (int first = 0; first < stride && best == null; first++) {
            best = best(source, target, first, stride);
        }
        return best;
    }

    /**
     * Prefers a topic of which the source has clearly more, so that a new broker gets a share of
     * every topic. Among those it takes the size that evens out disk use along with the counts.
     */
    private @Nullable Assignment best(Host source, Host target, int first, int stride) {
        double surplus = Math.max(0, source.surplusOver(target));
        double idealBytes = surplus / ((source.replicas - target.replicas) / 2.0);
        Assignment best = null;
        int bestRank = -1;
        double bestDistance = 0;
        for (int i = first; i < source.movable.size(); i += stride) {
            Assignment partition = source.movable.get(i);
            int skew =
                    source.replicasOf(partition.topicIndex)
                            - target.replicasOf(partition.topicIndex);
            // A replica above twice the surplus would leave disk use less even than it is.
            int rank = partition.bytes > 2 * surplus ? 0 : Math.max(0, Math.min(2, skew));
            double distance = Math.abs(partition.bytes - idealBytes);
            boolean better = rank > bestRank || (rank == bestRank && distance < bestDistance);
            if (better && model.canMove(partition, source, target)) {
                best = partition;
                bestRank = rank;
                bestDistance = distance;
            }
        }
        return best;
    }
}
