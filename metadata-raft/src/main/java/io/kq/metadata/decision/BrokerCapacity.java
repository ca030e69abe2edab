package io.kq.metadata.decision;

/**
 * How many partitions one node can hold.
 *
 * @param replicasMax partition replicas that it hosts: {@code max.broker.partitions}
 * @param partitionsMax partitions of the whole cluster, whose metadata every node keeps in memory:
 *     {@code max.partitions}
 */
public record BrokerCapacity(int replicasMax, int partitionsMax) {

    /** For a controller that is not part of a node. */
    public static final BrokerCapacity UNLIMITED =
            new BrokerCapacity(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** An idle replica takes 3.6 KB, and 8.6 KB with a producer and a consumer group. */
    private static final int HEAP_BYTES_PER_REPLICA = 16 << 10;

    /** The metadata of a partition takes about a tenth of this. */
    private static final int HEAP_BYTES_PER_PARTITION = 4 << 10;

    public BrokerCapacity {
        if (replicasMax < 1 || partitionsMax < 1) {
            throw new IllegalArgumentException(
                    "capacity of " + replicasMax + " replicas, " + partitionsMax + " partitions");
        }
    }

    /** The default for a node with this maximum heap size. */
    public static BrokerCapacity forHeap(long heapBytes) {
        return new BrokerCapacity(
                count(heapBytes, HEAP_BYTES_PER_REPLICA),
                count(heapBytes, HEAP_BYTES_PER_PARTITION));
    }

    private static int count(long heapBytes, int bytesEach) {
        return (int) Math.min(Integer.MAX_VALUE, heapBytes / bytesEach);
    }
}
