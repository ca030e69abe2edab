package io.kq.broker.partition;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;

/**
 * A hold that kept records of a partition when its leader last checked.
 *
 * @param compaction whether it stops compaction, and not retention
 * @param bytes of the leader's segments that wait for it
 */
public record HoldStatus(
        TopicIdPartition id, TopicPartition partition, Hold hold, boolean compaction, long bytes) {}
