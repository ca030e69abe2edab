package io.kq.client.admin;

import io.kq.protocol.config.MinIsr;
import io.kq.protocol.config.TopicConfig;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A topic with its partitions, which are sorted by index.
 *
 * @param minInsyncReplicas the effective {@code min.insync.replicas} of a partition that has the
 *     topic's replication factor
 */
public record TopicDescription(
        String name,
        UUID topicId,
        int replicationFactor,
        int minInsyncReplicas,
        List<PartitionDescription> partitions,
        Map<String, String> configs,
        boolean internal,
        long createdAtMillis) {

    /**
     * One partition of the topic.
     *
     * @param leader -1 if it has no leader
     * @param elr the eligible leader replicas, which are not in sync but have all committed records
     * @param offline replicas whose broker is fenced or unknown
     * @param adding replicas that a reassignment is adding
     * @param removing replicas that a reassignment removes when it completes
     */
    public record PartitionDescription(
            int index,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            List<Integer> offline,
            List<Integer> adding,
            List<Integer> removing) {}

    /**
     * Returns the effective {@code min.insync.replicas} of a partition. If its replica count
     * differs from the topic's, this infers the cluster's default from the topic's minimum, and
     * misses a default that gives the topic the same value as the built-in rule. {@link
     * #minInsyncReplicas(PartitionDescription, int)} is exact.
     */
    public int minInsyncReplicas(PartitionDescription partition) {
        boolean builtIn =
                minInsyncReplicas == TopicConfig.minInsyncReplicas(configs, replicationFactor);
        return minInsyncReplicas(partition, builtIn ? MinIsr.NO_DEFAULT : minInsyncReplicas);
    }

    /**
     * Returns the effective {@code min.insync.replicas} of a partition.
     *
     * @param clusterDefault from {@code KqAdmin.defaultMinInsyncReplicas}
     */
    public int minInsyncReplicas(PartitionDescription partition, int clusterDefault) {
        long replicas =
                partition.replicas().stream()
                        .filter(id -> !partition.adding().contains(id))
                        .count();
        return MinIsr.of(configs, clusterDefault, (int) replicas);
    }

    /** Returns a copy with only these partitions. */
    public TopicDescription with(List<PartitionDescription> chosen) {
        return new TopicDescription(
                name,
                topicId,
                replicationFactor,
                minInsyncReplicas,
                chosen,
                configs,
                internal,
                createdAtMillis);
    }
}
