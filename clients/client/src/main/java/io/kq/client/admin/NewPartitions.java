package io.kq.client.admin;

import java.util.List;

/**
 * Partitions to add to a topic.
 *
 * @param partitionCount the total number of partitions, including the new ones
 * @param assignments the brokers of each new partition; if empty, the cluster places them
 * @param validateOnly whether to validate the request without adding anything
 */
public record NewPartitions(
        String topic, int partitionCount, List<List<Integer>> assignments, boolean validateOnly) {}
