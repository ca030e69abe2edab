/**
 * The rules that apply to a client's request whichever protocol carried it: which permissions an
 * {@link io.kq.broker.request.Operation} needs, what is audited, which quota is charged, and how
 * much may be in flight. Entry type: {@link io.kq.broker.request.RequestContext}, which a listener
 * obtains from the {@link io.kq.broker.request.RequestPolicy} and passes to the operations in the
 * subpackages. Any thread; never blocks. May call {@code broker.access}, {@code broker.quota},
 * {@code broker.clients}, {@code protocol} and {@code runtime}, and uses no gRPC, Netty, protobuf
 * or Kafka type.
 */
@NullMarked
package io.kq.broker.request;

import org.jspecify.annotations.NullMarked;
