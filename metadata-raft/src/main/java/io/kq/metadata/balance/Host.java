package io.kq.metadata.balance;

import io.kq.protocol.balance.BalanceStatus.Load;
import java.util.ArrayList;
import java.util.List;

/** An eligible broker, with the load that it has after the moves planned so far. One thread. */
final class Host {

    final int id;
    final long capacityBytes;

    /** Those of its partitions that are healthy and not pinned. */
    final List<Assignment> movable = new ArrayList<>();

    int replicas;
    int leaders;
    long bytes;

    /** Departing replicas are not credited: they may leave after the new ones have arrived. */
    long roomBytes;

    /** What must leave a nearly full broker; 0 or less for any other. */
    long excessBytes;

    private final int replicasMax;

    Host(int id, BrokerUsage usage, BalanceConfig config) {
        this.id = id;
        this.capacityBytes = usage.capacityBytes();
        this.replicasMax = usage.replicasMax();
        this.roomBytes = usage.roomBytes(config.diskPercentMax());
        this.excessBytes =
                usage.excessBytes(config.diskPercentCritical()) > 0
                        ? usage.excessBytes(config.diskPercentMax())
                        : 0;
    }

    boolean hasRoomFor(long moreBytes) {
        return moreBytes <= roomBytes && replicas < replicasMax;
    }

    boolean accepts(Assignment partition) {
        return hasRoomFor(partition.bytes) && !partition.replicas.contains(id);
    }

    /** The fraction of its disks that its logs take. */
    double utilization() {
        return capacityBytes == 0 ? 0 : (double) bytes / capacityBytes;
    }

    /** The bytes that would have to move to {@code other} for both to have the same utilization. */
    double surplusOver(Host other) {
        double both = (double) capacityBytes + other.capacityBytes;
        return both == 0
                ? 0
                : (utilization() - other.utilization())
                        * capacityBytes
                        * other.capacityBytes
                        / both;
    }

    Load load() {
        return new Load(replicas, leaders, bytes);
    }
}
