package io.kq.metadata.balance;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The moves of a plan that have not started, released a few at a time. One thread. */
public final class MoveSchedule {

    /** They copy nothing, but each makes clients refresh their metadata. */
    private static final int LEADER_MOVES_PER_STEP_MAX = 50;

    private final BalancePlan plan;
    private List<PartitionMove> pending;

    public MoveSchedule(BalancePlan plan) {
        this.plan = plan;
        this.pending = plan.moves();
    }

    public BalancePlan plan() {
        return plan;
    }

    public List<PartitionMove> pending() {
        return Collections.unmodifiableList(pending);
    }

    /**
     * Removes and returns the moves that fit the concurrency limits. Drops outdated ones.
     *
     * @param isCopying whether a move in progress counts against the limit of its targets. Each
     *     counts against that of the cluster.
     */
    public List<PartitionMove> take(
            MetadataImage image,
            List<PartitionMove> inProgress,
            Predicate<PartitionMove> isCopying,
            BalanceConfig config) {
        Set<TopicIdPartition> moving = new HashSet<>();
        Map<Integer, Integer> incoming = new HashMap<>();
        int slots = config.movesMax() - inProgress.size();
        for (PartitionMove move : inProgress) {
            moving.add(move.partition());
            if (isCopying.test(move)) {
                move.targets().forEach(id -> incoming.merge(id, 1, Integer::sum));
            }
        }
        int leaderSlots = LEADER_MOVES_PER_STEP_MAX;
        List<PartitionMove> taken = new ArrayList<>();
        List<PartitionMove> waiting = new ArrayList<>();
        for (PartitionMove move : pending) {
            List<Integer> targets = move.targets();
            // A move that cannot complete holds its slot, so its redirection must not need another.
            boolean redirects = moving.contains(move.partition());
            boolean fits =
                    targets.isEmpty()
                            ? leaderSlots > 0
                            : slots > 0
                                    && targets.stream()
                                            .allMatch(id ->
                                                    incoming.getOrDefault(id, 0)
                                                            < config.movesPerBrokerMax());
            if (!fits && !redirects) {
                waiting.add(move);
            } else if (MoveRules.canStart(move, redirects, image)) {
                taken.add(move);
                targets.forEach(id -> incoming.merge(id, 1, Integer::sum));
                leaderSlots -= targets.isEmpty() ? 1 : 0;
                slots -= targets.isEmpty() || redirects ? 0 : 1;
            }
        }
        pending = waiting;
        return taken;
    }
}
