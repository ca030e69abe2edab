package io.kq.broker.kafka.connection;

import java.util.function.IntSupplier;

/**
 * The feature levels that ApiVersions reports.
 *
 * @param metadataVersion the cluster's finalized level
 * @param transactionVersion the level of Kafka's {@code transaction.version}
 */
public record Features(IntSupplier metadataVersion, int transactionVersion) {}
