package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;

/**
 * A transaction that has records in a partition, and no marker yet.
 *
 * @param coordinatorEpoch of the producer's last marker in the partition; -1: none
 */
public record OpenTransaction(
        TopicIdPartition partition,
        long producerId,
        short producerEpoch,
        int coordinatorEpoch,
        long firstOffset) {}
