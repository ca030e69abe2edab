/**
 * Gives each gRPC call its {@link io.kq.broker.request.RequestContext}. On the client port, {@link
 * io.kq.broker.rpc.access.AccessGate} authenticates the caller and holds the call to the operation
 * that {@link io.kq.broker.rpc.access.AccessTable} names for its method. On the node port, {@link
 * io.kq.broker.rpc.access.NodeGate} checks a node's id against its certificate. Services get the
 * context from {@link io.kq.broker.rpc.access.Access}. Any thread. May call {@code broker.access},
 * {@code broker.login}, {@code broker.request}, {@code protocol}.
 */
@NullMarked
package io.kq.broker.rpc.access;

import org.jspecify.annotations.NullMarked;
