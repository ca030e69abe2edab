package io.kq.client.admin;

import java.util.List;
import java.util.Map;

/**
 * A topic to create.
 *
 * @param partitionCount 0 for the cluster's default
 * @param replicationFactor 0 for the cluster's default
 * @param assignments the brokers of each partition, in which case both counts must be 0; if empty,
 *     the cluster places the replicas
 * @param ifNotExists whether to return an existing topic instead of failing
 * @param validateOnly whether to validate the request without creating anything
 */
public record NewTopic(
        String name,
        int partitionCount,
        int replicationFactor,
        List<List<Integer>> assignments,
        Map<String, String> configs,
        boolean ifNotExists,
        boolean validateOnly) {

    /** A topic with this name and partition count, and otherwise the cluster's defaults. */
    public static NewTopic of(String name, int partitionCount) {
        return new NewTopic(name, partitionCount, 0, List.of(), Map.of(), false, false);
    }
}
