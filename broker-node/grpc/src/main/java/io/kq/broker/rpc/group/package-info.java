/**
 * The gRPC side of consumer groups. {@link io.kq.broker.rpc.group.GroupService} decodes calls for
 * {@code broker.request.group} and applies flow control to member streams. {@link
 * io.kq.broker.rpc.group.GrpcRemoteCoordinator} and {@code SessionForward} reach the coordinators
 * on other nodes with the same messages.
 */
@NullMarked
package io.kq.broker.rpc.group;

import org.jspecify.annotations.NullMarked;
