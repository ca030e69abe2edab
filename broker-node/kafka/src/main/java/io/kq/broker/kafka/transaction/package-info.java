/** Kafka's transaction APIs. Enter at {@link io.kq.broker.kafka.transaction.TransactionApis}. */
@NullMarked
package io.kq.broker.kafka.transaction;

import org.jspecify.annotations.NullMarked;
