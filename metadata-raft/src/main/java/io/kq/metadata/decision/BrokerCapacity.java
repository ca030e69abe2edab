package io.kq.metadata.decision;

import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.MemoryPlan;

/**
 * How many partitions one node can hold.
 *
 * @param replicasMax the limit on the replicas that it hosts, {@code max.broker.partitions}
 * @param partitionsMax the limit on the partitions of the whole cluster, {@code max.partitions},
 *     because every node keeps their metadata in memory
 */
public record BrokerCapacity(int replicasMax, int partitionsMax) {

    /** No limits, for a controller that is not part of a node. */
    public static final BrokerCapacity UNLIMITED =
            new BrokerCapacity(Integer.MAX_VALUE, Integer.MAX_VALUE);

    public BrokerCapacity {
        if (replicasMax < 1 || partitionsMax < 1) {
            throw new IllegalArgumentException(
                    "capacity of " + replicasMax + " replicas, " + partitionsMax + " partitions");
        }
    }

    /** The default for a node with this maximum heap size. */
    public static BrokerCapacity forHeap(long heapBytes) {
        MemoryPlan plan = new MemoryPlan(heapBytes);
        return new BrokerCapacity(plan.count(HeapLimit.REPLICAS), plan.count(HeapLimit.PARTITIONS));
    }
}
