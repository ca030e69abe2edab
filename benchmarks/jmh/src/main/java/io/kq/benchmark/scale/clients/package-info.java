/**
 * Thousands of clients in one process, for {@code benchmarks/scale/groups.sh} ({@link
 * io.kq.benchmark.scale.clients.ManyGroups}) and {@code connections.sh} ({@link
 * io.kq.benchmark.scale.clients.ManyConnections}). They speak gRPC and the Kafka protocol directly
 * on one event loop, because that many client library instances would need more CPU than the nodes.
 */
@NullMarked
package io.kq.benchmark.scale.clients;

import org.jspecify.annotations.NullMarked;
