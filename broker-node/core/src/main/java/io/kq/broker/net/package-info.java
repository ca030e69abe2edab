/**
 * What happens to a connection before it has a protocol: the limits of {@link
 * io.kq.broker.net.ClientConnections}, the certificates of {@link io.kq.broker.net.PortTls}, and
 * the choice between gRPC and Kafka in {@link io.kq.broker.net.KafkaDetection}. Any thread. May
 * call {@code broker.config}, {@code broker.listener}, {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.net;

import org.jspecify.annotations.NullMarked;
