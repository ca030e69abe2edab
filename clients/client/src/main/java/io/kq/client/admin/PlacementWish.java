package io.kq.client.admin;

import java.util.List;

/**
 * The constraints for a reassignment plan.
 *
 * @param topics the topics to plan for; if empty, all
 * @param allowed the brokers that may host replicas; if empty, all
 * @param excluded the brokers that must not host replicas
 * @param spread whether to redistribute all replicas evenly; otherwise the plan moves only those
 *     that cannot stay where they are
 * @param replicationFactor the target replication factor, or 0 to keep each partition's current one
 */
public record PlacementWish(
        List<String> topics,
        List<Integer> allowed,
        List<Integer> excluded,
        boolean spread,
        int replicationFactor) {}
