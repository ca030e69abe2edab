package io.kq.metadata.placement;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.PartitionMove;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * When the balancer may move a partition. The planner follows these rules, and the controller
 * checks them again on the image that it changes. Pure.
 */
public final class MoveRules {

    private MoveRules() {}

    /** Whether a move that the balancer started is still its own, and has not ended. */
    public static boolean isInProgress(PartitionMove move, MetadataImage image) {
        return !image.balancer().pinned().contains(move.partition())
                && image.partition(move.partition())
                        .filter(partition -> isCarryingOut(move, partition))
                        .isPresent();
    }

    /** The target alone does not tell: an operator may move there too, from other replicas. */
    private static boolean isCarryingOut(PartitionMove move, PartitionImage partition) {
        return partition.isReassigning()
                && partition.targetReplicas().equals(move.after())
                && Set.copyOf(partition.originalReplicas()).equals(Set.copyOf(move.before()));
    }

    /** The balancer's moves in progress. */
    public static List<PartitionMove> inProgress(MetadataImage image) {
        return image.balancer().run().moves().stream()
                .filter(move -> isInProgress(move, image))
                .toList();
    }

    /**
     * Whether the move can complete without lowering the in-sync count: it has a leader to copy
     * from, and waits for no replica other than those that it adds.
     *
     * @param redirects it changes the target of the balancer's own move of this partition
     */
    public static boolean canStart(PartitionMove move, boolean redirects, MetadataImage image) {
        PartitionImage partition = image.partition(move.partition()).orElse(null);
        if (partition == null
                || !partition.hasLeader()
                || partition.isReassigning() != redirects
                || !partition.targetReplicas().equals(move.before())
                || image.balancer().pinned().contains(move.partition())) {
            return false;
        }
        List<Integer> excluded = image.balancer().policy().excluded();
        return move.targets().stream().allMatch(id -> image.isActive(id) && !excluded.contains(id))
                && move.after().stream()
                        .noneMatch(id -> partition.replicas().contains(id) && partition.misses(id));
    }

    /**
     * Whether reverting the partition's reassignment keeps every in-sync replica and every
     * committed record. Without a leader, an added replica that was in sync earlier may be the only
     * one that has them all.
     */
    public static boolean canRevert(PartitionImage partition) {
        return partition.hasLeader()
                && Collections.disjoint(partition.adding(), partition.isr())
                && Collections.disjoint(partition.adding(), partition.elr());
    }
}
