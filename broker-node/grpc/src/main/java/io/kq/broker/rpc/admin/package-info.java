/**
 * The public services about topics and the cluster ({@code kq.v1}). Entry types: {@link
 * io.kq.broker.rpc.admin.TopicService}, {@link io.kq.broker.rpc.admin.ClusterService}. They
 * translate between protobuf and {@code broker.request.admin}. Called on the transport's event
 * loops; nothing blocks. May call {@code broker.census}, {@code broker.rpc}, {@code
 * broker.rpc.forward}, {@code broker.request}, {@code metadata}, {@code protocol}, {@code runtime}.
 */
@NullMarked
package io.kq.broker.rpc.admin;

import org.jspecify.annotations.NullMarked;
