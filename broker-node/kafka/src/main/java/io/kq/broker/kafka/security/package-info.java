/**
 * The Kafka APIs for SASL, ACLs, quotas and SCRAM users. Entry type: {@code SecurityApis}. Handlers
 * run on the connection's event loop and only translate. May call {@code broker.kafka}, {@code
 * broker.request} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.kafka.security;

import org.jspecify.annotations.NullMarked;
