/**
 * The parts of {@code io.kq.client.ClientProperties}: which keys Kafka's clients have, their
 * values, and the TLS and SASL settings. Any thread. May call {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.client.properties;

import org.jspecify.annotations.NullMarked;
