package io.kq.client.batch;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * One batch on its way.
 *
 * @param correlationId names this attempt; the answer carries it
 * @param bytes one RecordBatch v2; the producer's. On the heap the transport copies it within the
 *     call that takes it; outside it is lent, and does not change until this attempt is answered
 *     (ADR 38)
 */
public record OutgoingBatch(
        long correlationId, String topic, UUID topicId, int partition, ByteBuffer bytes) {}
