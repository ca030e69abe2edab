package io.kq.broker.partition;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;

/**
 * A {@link Hold} that kept records from retention or compaction when the partition's leader last
 * checked.
 *
 * @param compaction true if it limits compaction, false if it limits retention
 * @param bytes the size of the leader's segments that it keeps from cleanup
 */
public record HoldStatus(
        TopicIdPartition id, TopicPartition partition, Hold hold, boolean compaction, long bytes) {}
