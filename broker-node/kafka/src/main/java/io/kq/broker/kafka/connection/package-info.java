/**
 * Kafka connections: they start requests in order, send the responses in the same order, and bound
 * the memory and time that a client can take. Entry type: {@link
 * io.kq.broker.kafka.connection.KafkaServer}. A connection runs on its channel's event loop. May
 * call {@code broker.kafka}, {@code broker.kafka.codec}, {@code broker.request}, {@code broker.net}
 * and {@code runtime}.
 */
@NullMarked
package io.kq.broker.kafka.connection;

import org.jspecify.annotations.NullMarked;
