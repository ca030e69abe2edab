package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.util.OptionalLong;

/**
 * The state of an idempotent or transactional producer on a partition's leader.
 *
 * @param lastSequence the sequence number of the producer's last record in the partition
 * @param lastTimestampMillis the largest timestamp in its last batch; -1 if that is deleted
 * @param coordinatorEpoch the coordinator epoch of its last transaction marker; -1 if it has none
 * @param transactionStartOffset the first offset of its open transaction, if it has one
 */
public record ProducerDescription(
        TopicPartition partition,
        long producerId,
        int producerEpoch,
        int lastSequence,
        long lastTimestampMillis,
        int coordinatorEpoch,
        OptionalLong transactionStartOffset) {}
