package io.kq.client.admin;

import io.kq.protocol.TopicPartition;

/**
 * A partition's log on one broker.
 *
 * @param directory the path of its data directory
 * @param sizeBytes the total size of its segments
 */
public record ReplicaDescription(
        int brokerId, TopicPartition partition, String directory, long sizeBytes) {}
