/**
 * Translates the {@code server.properties} of a Kafka broker to a node's settings. Entry type:
 * {@link io.kq.broker.config.translation.KafkaTranslation}, and {@link
 * io.kq.broker.config.translation.ImageTranslation} for the variables of a container. Pure
 * functions. May call {@code runtime}.
 *
 * <p>The result never admits a client that Kafka denied, and never keeps fewer records. A line
 * whose effect on either a node cannot have is <em>unresolved</em>: it becomes a line that stops a
 * node from starting.
 */
@NullMarked
package io.kq.broker.config.translation;

import org.jspecify.annotations.NullMarked;
