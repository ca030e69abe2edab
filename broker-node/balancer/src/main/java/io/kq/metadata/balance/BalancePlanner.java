package io.kq.metadata.balance;

import io.kq.metadata.image.MetadataImage;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Plans the moves that balance a cluster. The cost is linear in its replicas. Pure. */
public final class BalancePlanner {

    private static final int BROKERS_NAMED_MAX = 10;

    private BalancePlanner() {}

    /**
     * Whether a plan is worth the survey of partition sizes that it needs.
     *
     * @param hold why only the replicas of lost brokers may move now
     * @param mayExceedTolerance true also for an imbalance that no move can reduce
     */
    public record Assessment(
            Optional<String> hold, boolean needsRepair, boolean mayExceedTolerance) {}

    /** Assesses the cluster from counts and the brokers' totals alone. */
    public static Assessment assess(
            MetadataImage image, BrokerRoles roles, ClusterUsage usage, BalanceConfig config) {
        ClusterModel model = new ClusterModel(image, roles, usage, config);
        return new Assessment(
                model.hold(),
                new RepairGoal(model).mayBeViolated(),
                evening(model).stream().anyMatch(Goal::mayBeViolated));
    }

    /** Plans until the cluster is even, also if it is within the tolerance already. */
    public static BalancePlan plan(
            MetadataImage image, BrokerRoles roles, ClusterUsage usage, BalanceConfig config) {
        Invariant.check(usage.hasSizes(), "a plan needs the sizes of the partitions");
        ClusterModel model = new ClusterModel(image, roles, usage, config);
        PlanDraft draft = new PlanDraft(model);
        new RepairGoal(model).plan(draft);
        if (model.hold().isEmpty()) {
            evening(model).forEach(goal -> goal.plan(draft));
        }
        addNotes(model, image.balancer().policy().excluded(), draft);
        return draft.build();
    }

    private static List<Goal> evening(ClusterModel model) {
        return List.of(
                new RackGoal(model),
                new DiskLimitGoal(model),
                new ReplicaCountGoal(model),
                new DiskUseGoal(model),
                new LeaderCountGoal(model));
    }

    private static void addNotes(ClusterModel model, List<Integer> excluded, PlanDraft draft) {
        if (!excluded.isEmpty()) {
            draft.note(
                    "Excluded by a decommission, until unregistered or undrained: "
                            + names(excluded)
                            + ".");
        }
        if (model.pinnedCount() > 0) {
            draft.note(
                    model.pinnedCount()
                            + " partition(s) have an explicit assignment and stay where they are.");
        }
        if (model.pinnedOnLostCount() > 0) {
            draft.note(
                    model.pinnedOnLostCount()
                            + " of them have a replica on a lost broker. Reassign or unpin them.");
        }
        List<Integer> full =
                model.hosts.stream().filter(Host::isFull).map(host -> host.id).toList();
        if (!full.isEmpty()) {
            draft.note(
                    "At balancer.disk.max.percent or max.broker.partitions: " + names(full) + ".");
        }
        if (!model.roles.stalled().isEmpty()) {
            draft.note(
                    "No new replicas for balancer.move.timeout, because a copy made no progress: "
                            + names(List.copyOf(model.roles.stalled()))
                            + ".");
        }
    }

    private static String names(List<Integer> brokerIds) {
        int unnamed = brokerIds.size() - BROKERS_NAMED_MAX;
        return (brokerIds.size() == 1 ? "broker " : "brokers ")
                + brokerIds.stream()
                        .limit(BROKERS_NAMED_MAX)
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "))
                + (unnamed > 0 ? " and " + unnamed + " more" : "");
    }
}
