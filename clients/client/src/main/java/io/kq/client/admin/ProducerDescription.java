package io.kq.client.admin;

import io.kq.protocol.TopicPartition;
import java.util.OptionalLong;

/**
 * An idempotent or transactional producer, as a partition's leader remembers it.
 *
 * @param lastSequence of the producer's last record in the partition
 * @param lastTimestampMillis the largest timestamp in its last batch; -1 if that is deleted
 * @param coordinatorEpoch of its last transaction marker; -1 if it has none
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
