package io.kq.metadata.balance;

import io.kq.protocol.balance.BalanceStatus.Load;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
    private final boolean stalled;

    /** The topic index of each movable partition, sorted. Built when it is first needed. */
    private int @Nullable [] topics;

    Host(int id, BrokerUsage usage, BalanceConfig config, boolean stalled) {
        this.id = id;
        this.stalled = stalled;
        this.capacityBytes = usage.capacityBytes();
        this.replicasMax = usage.replicasMax();
        this.roomBytes = usage.roomBytes(config.diskPercentMax());
        this.excessBytes =
                usage.excessBytes(config.diskPercentCritical()) > 0
                        ? usage.excessBytes(config.diskPercentMax())
                        : 0;
    }

    /** Hands a movable partition to another broker. */
    void transfer(Assignment partition, Host to) {
        movable.remove(partition);
        to.movable.add(partition);
        if (topics != null) {
            int at = lowerBound(topics, partition.topicIndex);
            int[] fewer = Arrays.copyOf(topics, topics.length - 1);
            System.arraycopy(topics, at + 1, fewer, at, fewer.length - at);
            topics = fewer;
        }
        if (to.topics != null) {
            int at = lowerBound(to.topics, partition.topicIndex);
            int[] more = Arrays.copyOf(to.topics, to.topics.length + 1);
            System.arraycopy(to.topics, at, more, at + 1, to.topics.length - at);
            more[at] = partition.topicIndex;
            to.topics = more;
        }
    }

    /** How many movable replicas of the topic it has. */
    int replicasOf(int topicIndex) {
        if (topics == null) {
            topics =
                    movable.stream().mapToInt(partition -> partition.topicIndex).sorted().toArray();
        }
        return lowerBound(topics, topicIndex + 1) - lowerBound(topics, topicIndex);
    }

    /** The first position whose value is at least {@code key}. */
    private static int lowerBound(int[] sorted, int key) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    boolean isFull() {
        return roomBytes < 0 || replicas >= replicasMax;
    }

    boolean hasRoomFor(long moreBytes) {
        return !stalled && !isFull() && moreBytes <= roomBytes;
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
