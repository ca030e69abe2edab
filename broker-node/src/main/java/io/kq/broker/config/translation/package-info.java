/**
 * Translates the {@code server.properties} of a Kafka broker to a node's settings. Entry type:
 * {@link io.kq.broker.config.translation.KafkaTranslation}. Pure functions. May call {@code
 * runtime}.
 */
@NullMarked
package io.kq.broker.config.translation;

import org.jspecify.annotations.NullMarked;
