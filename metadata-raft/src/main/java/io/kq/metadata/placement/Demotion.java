package io.kq.metadata.placement;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import java.util.Optional;

/**
 * What a partition leaves to a broker that is demoted for a slow disk. Leaders add to the ISR by
 * the same rule by which the controller removes from it, so neither undoes the other's change.
 * Pure.
 */
public final class Demotion {
    /** Whatever {@code min.insync.replicas} allows: speed is not worth the last redundant copy. */
    private static final int COPIES_MIN = 2;

    private Demotion() {}

    public static boolean isDemoted(int brokerId, MetadataImage image) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && broker.demoted();
    }

    /** Whether the broker is active and not demoted. */
    public static boolean isFit(int brokerId, MetadataImage image) {
        return image.isActive(brokerId) && !isDemoted(brokerId, image);
    }

    /** Whether a leader may name the broker in an ISR proposal. */
    public static boolean mayBeProposed(
            int brokerId, PartitionImage partition, int minIsr, MetadataImage image) {
        return image.isActive(brokerId)
                && (!isDemoted(brokerId, image)
                        || partition.isr().contains(brokerId)
                        || isNeeded(brokerId, partition, minIsr, image));
    }

    /**
     * The partition with as little of the broker as it can do with; empty if that is so already.
     */
    public static Optional<PartitionImage> apply(
            int brokerId, PartitionImage partition, int minIsr, MetadataImage image) {
        if (!partition.hasLeader() || !partition.isr().contains(brokerId)) {
            return Optional.empty();
        }
        PartitionChange change = new PartitionChange(partition);
        if (partition.leader() == brokerId) {
            change.electInSync(id -> id != brokerId && isFit(id, image));
        }
        if (!isNeeded(brokerId, partition, minIsr, image)) {
            change.leave(brokerId, minIsr);
        }
        return change.ifChanged();
    }

    /**
     * Whether writes would stop if this member left the ISR now, although a demoted replica could
     * take its place. Leaders add that replica once the member is marked as shutting down.
     */
    public static boolean awaitsRejoin(
            int memberId, PartitionImage partition, int minIsr, MetadataImage image) {
        return partition.hasLeader()
                && partition.isr().contains(memberId)
                && partition.isr().size() == minIsr
                && partition.replicas().stream()
                        .filter(id -> !partition.isr().contains(id))
                        .anyMatch(id -> image.isActive(id) && isDemoted(id, image));
    }

    private static boolean isNeeded(
            int brokerId, PartitionImage partition, int minIsr, MetadataImage image) {
        // A reassignment ends only when all replicas that stay are in the ISR.
        if (partition.isReassigning() && !partition.removing().contains(brokerId)) {
            return true;
        }
        long others =
                partition.isr().stream()
                        .filter(id -> id != brokerId && isFit(id, image))
                        .filter(id -> !partition.unclean().contains(id))
                        .count();
        return others < Math.max(COPIES_MIN, minIsr);
    }
}
