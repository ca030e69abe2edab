/**
 * The contract between a Kafka connection and the handlers of Kafka's APIs. Entry types: {@link
 * io.kq.broker.kafka.ApiHandler}, which the subpackages implement once per API, and {@link
 * io.kq.broker.kafka.ErrorMapping}. Handlers run on the connection's event loop and must not block.
 * May call {@code broker.request}, {@code log.slice}, {@code protocol} and Kafka's relocated
 * classes, which nothing outside this package and its subpackages imports.
 */
@NullMarked
package io.kq.broker.kafka;

import org.jspecify.annotations.NullMarked;
