/**
 * Authentication on a Kafka connection: its TLS certificate, or SASL with GSSAPI, OAUTHBEARER,
 * PLAIN or SCRAM. Entry type: {@link io.kq.broker.kafka.security.sasl.KafkaAuthenticator}. This
 * package only extracts credentials; {@code broker.login} verifies them, as it does for gRPC. Runs
 * on the connection's event loop. May call {@code broker.kafka}, {@code broker.login}, {@code
 * broker.request}, {@code broker.access}, {@code broker.kerberos} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.kafka.security.sasl;

import org.jspecify.annotations.NullMarked;
