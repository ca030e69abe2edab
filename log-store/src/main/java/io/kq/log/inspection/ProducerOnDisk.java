package io.kq.log.inspection;

/**
 * An idempotent producer as of a snapshot.
 *
 * @param lastSequence sequence of its last record
 * @param lastOffset offset of its last record or marker
 * @param lastAppendMillis when it last appended
 * @param transactionStartOffset the first offset of its open transaction; -1: none
 */
public record ProducerOnDisk(
        long producerId,
        short producerEpoch,
        int lastSequence,
        long lastOffset,
        long lastAppendMillis,
        long transactionStartOffset) {}
