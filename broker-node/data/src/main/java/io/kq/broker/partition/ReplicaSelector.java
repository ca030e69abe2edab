package io.kq.broker.partition;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.Capability;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/** Chooses the follower that a leader sends a consumer to (KIP-392). Pure. */
final class ReplicaSelector {

    private ReplicaSelector() {}

    /**
     * An in-sync follower in the consumer's rack; empty if there is none or the leader is in it.
     *
     * @param index of the partition; it spreads the partitions over several such followers
     * @param listener the consumer's, which the follower must have
     * @param subscribed whether a follower replicates from the leader now
     */
    static OptionalInt select(
            MetadataImage image,
            PartitionImage partition,
            int index,
            String rack,
            String listener,
            IntPredicate subscribed) {
        // A follower of an older version would send the consumer straight back.
        if (!image.cluster().supports(Capability.FOLLOWER_READS)
                || rack.isEmpty()
                || isInRack(image, partition.leader(), rack)) {
            return OptionalInt.empty();
        }
        int[] candidates =
                partition.replicas().stream()
                        .mapToInt(Integer::intValue)
                        .filter(id -> isInRack(image, id, rack) && partition.isr().contains(id))
                        .filter(id -> image.isActive(id) && hasListener(image, id, listener))
                        .filter(subscribed)
                        .toArray();
        return candidates.length == 0
                ? OptionalInt.empty()
                : OptionalInt.of(candidates[index % candidates.length]);
    }

    static boolean isInRack(MetadataImage image, int brokerId, String rack) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && broker.rack().equals(rack);
    }

    private static boolean hasListener(MetadataImage image, int brokerId, String listener) {
        return image.broker(brokerId).flatMap(broker -> broker.endpoint(listener)).isPresent();
    }
}
