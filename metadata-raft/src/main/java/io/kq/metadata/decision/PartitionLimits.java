package io.kq.metadata.decision;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.StoreHeap;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Rejects partitions that the brokers cannot hold (ADR 52). Capacities are not stored in the
 * metadata log: each broker reports its own when it opens a session. Only growth is checked, so a
 * cluster that is over a limit keeps running and can shrink. Loop thread only.
 */
public final class PartitionLimits {

    private static final String BROKER_SETTING = "max.broker.partitions";
    private static final String CLUSTER_SETTING = "max.partitions";
    private static final String SHARED_SETTING = "max.store.bytes";

    private final BrokerCapacity assumed;
    private final StoreHeap heap;
    private final IntSupplier committedCount;
    private final Map<Integer, BrokerCapacity> reported = new HashMap<>();

    /**
     * Creates limits to which no broker has reported yet.
     *
     * @param assumed the capacity of a broker that is down, or whose version reports none
     * @param heap the heap budget that partitions share with groups and other state on the
     *     controller's node
     * @param committedCount the number of partitions that {@code heap} already counts
     */
    public PartitionLimits(BrokerCapacity assumed, StoreHeap heap, IntSupplier committedCount) {
        this.assumed = assumed;
        this.heap = heap.forPartitions();
        this.committedCount = committedCount;
    }

    /** Creates limits that do not depend on a shared heap budget. */
    public PartitionLimits(BrokerCapacity assumed) {
        this(assumed, StoreHeap.UNLIMITED, () -> 0);
    }

    /** Replaces the broker's reported capacity, which is empty if its version reports none. */
    public void report(int brokerId, Optional<BrokerCapacity> capacity) {
        reported.put(brokerId, capacity.orElse(assumed));
    }

    private BrokerCapacity of(int brokerId) {
        return reported.getOrDefault(brokerId, assumed);
    }

    /** How many more replicas the broker can host. */
    int freeReplicas(int brokerId, BrokerLoads loads) {
        return Math.max(0, of(brokerId).replicasMax() - loads.replicas(brokerId));
    }

    /**
     * Checks that every node can keep the metadata of {@code added} more partitions. Of several
     * limits that a request exceeds, the error names the lowest.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void checkCluster(int added, int replicationFactor, BrokerLoads loads, MetadataImage image) {
        long total = (long) loads.partitions() + added;
        Optional<Integer> smallest =
                image.brokers().keySet().stream()
                        .min(Comparator.comparingInt(id -> of(id).partitionsMax()));
        long clusterLimit =
                smallest.isPresent() ? of(smallest.get()).partitionsMax() : Long.MAX_VALUE;
        long heapLimit = sharedHeapLimit(replicationFactor, image);
        long limit = Math.min(clusterLimit, heapLimit);
        if (total <= limit) {
            return;
        }
        rejectIfBrokersHoldFewer(limit, added, replicationFactor, loads, image);
        if (heapLimit < clusterLimit) {
            throw sharedHeapExceeded(total, heapLimit);
        }
        throw exceeded(
                "The cluster would have " + total + " partitions",
                smallest.orElseThrow(),
                CLUSTER_SETTING,
                (int) clusterLimit,
                "Delete topics");
    }

    /**
     * Returns how many partitions fit the shared heap budget, or {@code Long.MAX_VALUE} if that is
     * not below the controller's own partition limit. The controller's node represents all nodes,
     * and is assumed to host as many replicas as an average broker.
     */
    private long sharedHeapLimit(int replicationFactor, MetadataImage image) {
        long hostCount = Math.max(replicationFactor, image.replicaHosts().size());
        long bytesEach =
                HeapCost.PARTITION
                        + (long) HeapCost.REPLICA * replicationFactor / Math.max(1, hostCount);
        long limit = heap.limit(committedCount.getAsInt(), assumed.partitionsMax(), bytesEach);
        return limit < assumed.partitionsMax() ? limit : Long.MAX_VALUE;
    }

    private static RejectedException sharedHeapExceeded(long total, long limit) {
        return new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        "The cluster would have "
                                + total
                                + " partitions; the limit is "
                                + limit
                                + ", because partitions, groups and other stores use up "
                                + SHARED_SETTING
                                + ". Delete topics or groups, or give the voters more heap"
                                + " (KQ_HEAP_OPTS).")
                .with("limit", Long.toString(limit))
                .with("setting", SHARED_SETTING);
    }

    private void rejectIfBrokersHoldFewer(
            long limit, int added, int replicationFactor, BrokerLoads loads, MetadataImage image) {
        List<Integer> hosts = image.replicaHosts().stream().map(BrokerImage::id).toList();
        long free = hosts.stream().mapToLong(id -> freeReplicas(id, loads)).sum();
        long hostable = loads.partitions() + free / Math.max(1, replicationFactor);
        if (!hosts.isEmpty() && hostable < limit) {
            int fullest =
                    Collections.min(hosts, Comparator.comparingInt(id -> freeReplicas(id, loads)));
            throw noCapacity(added, replicationFactor, fullest, loads);
        }
    }

    /**
     * Checks each broker that gains replicas.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void checkBrokers(BrokerLoads before, BrokerLoads after, MetadataImage image) {
        for (int brokerId : image.brokers().keySet()) {
            int replicas = after.replicas(brokerId);
            int limit = of(brokerId).replicasMax();
            if (replicas > before.replicas(brokerId) && replicas > limit) {
                throw exceeded(
                        "Broker " + brokerId + " would host " + replicas + " partition replicas",
                        brokerId,
                        BROKER_SETTING,
                        limit,
                        "Delete topics, assign replicas to other brokers");
            }
        }
    }

    /** The error for partitions that cannot be placed because {@code brokerId} would overflow. */
    RejectedException noCapacity(
            int partitionCount, int replicationFactor, int brokerId, BrokerLoads loads) {
        return exceeded(
                "The brokers have no capacity for "
                        + partitionCount
                        + " more partition(s) with replication factor "
                        + replicationFactor
                        + ": broker "
                        + brokerId
                        + " hosts "
                        + loads.replicas(brokerId)
                        + " partition replicas",
                brokerId,
                BROKER_SETTING,
                of(brokerId).replicasMax(),
                "Delete topics, add brokers");
    }

    private static RejectedException exceeded(
            String problem, int brokerId, String setting, int limit, String remedy) {
        return new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        problem
                                + "; the limit of broker "
                                + brokerId
                                + " is "
                                + setting
                                + "="
                                + limit
                                + ". "
                                + remedy
                                + ", or raise the limit: it follows the heap size (KQ_HEAP_OPTS)"
                                + " unless it is set.")
                .with("limit", Integer.toString(limit))
                .with("setting", setting)
                .with("broker", Integer.toString(brokerId));
    }
}
