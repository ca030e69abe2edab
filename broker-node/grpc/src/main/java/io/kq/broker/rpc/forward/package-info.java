/**
 * Implements the request layer's interfaces to other nodes with gRPC. A forwarded request is the
 * public API's own message, sent to the node port, so that nodes of different versions understand
 * each other during a rolling upgrade. Entry types: {@link
 * io.kq.broker.rpc.forward.GrpcRemoteController}, {@link
 * io.kq.broker.rpc.forward.GrpcRemoteBrokers}. The services share the codecs. Any thread; never
 * blocks. May call {@code broker.request}, {@code broker.rpc}, {@code metadata} and {@code
 * protocol}.
 */
@NullMarked
package io.kq.broker.rpc.forward;

import org.jspecify.annotations.NullMarked;
