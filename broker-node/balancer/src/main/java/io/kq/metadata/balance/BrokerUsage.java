package io.kq.metadata.balance;

import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What a broker reports to the balancer.
 *
 * @param disks its data directories that have not failed
 * @param replicasMax its {@code max.broker.partitions}
 * @param topics the sizes of the partitions that it leads, if they were asked for
 * @param copyLags for each move of a partition that it leads, the bytes that the new replicas lack
 */
public record BrokerUsage(
        long logBytes,
        List<Disk> disks,
        int replicasMax,
        List<TopicSizes> topics,
        Map<TopicIdPartition, Long> copyLags) {

    public BrokerUsage {
        disks = List.copyOf(disks);
        topics = List.copyOf(topics);
        copyLags = Map.copyOf(copyLags);
    }

    /** The file system of a data directory. */
    public record Disk(long totalBytes, long freeBytes, long reserveBytes) {

        /** The bytes that fit until it is {@code percent} full; negative if it is fuller. */
        long roomBytes(double percent) {
            return freeBytes - Math.max(reserveBytes, (long) (totalBytes * (100 - percent) / 100));
        }
    }

    /**
     * Parallel arrays, because a cluster can have millions of these sizes. They are never changed.
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record TopicSizes(UUID topicId, int[] partitions, long[] bytes) {}

    long capacityBytes() {
        return disks.stream().mapToLong(Disk::totalBytes).sum();
    }

    /**
     * The bytes that the broker can take. That is the room on its fullest disk, because the broker
     * may put a new replica on any of them. Negative if it can take no replica at all.
     */
    long roomBytes(double percent) {
        return disks.stream().mapToLong(disk -> disk.roomBytes(percent)).min().orElse(-1);
    }

    /** The bytes by which its disks together are over {@code percent} full. */
    long excessBytes(double percent) {
        return -disks.stream().mapToLong(disk -> disk.roomBytes(percent)).sum();
    }
}
