package io.kq.broker.request.transaction;

import io.kq.metadata.transaction.ProducerEpoch;

/**
 * The producer that sends a request.
 *
 * @param bumpsEpoch it follows KIP-890: its writes add their partition or group, and it takes a new
 *     epoch after each transaction. Otherwise it is on the explicit path, and adds them before it
 *     writes.
 */
public record TransactionalProducer(
        String transactionalId, ProducerEpoch epoch, boolean bumpsEpoch) {}
