/**
 * The operations on partitions, for every protocol: produce, fetch, offset lookups, record deletion
 * and producer ids. Each authorizes the request, routes it to the partition's leader and counts its
 * traffic. The entry point is {@link io.kq.broker.request.log.LogOperations}. The listener decides
 * what to do if another node leads a partition: gRPC forwards the request, and the Kafka listener
 * tells the client the leader.
 *
 * <p>Appends and reads from the page cache run on the caller's event loop. Anything that may block
 * runs on background threads. May call {@code broker.request}, {@code broker.partition}, {@code
 * broker.fetch}, {@code broker.stream}, {@code log}, {@code metadata}, {@code protocol} and {@code
 * runtime}.
 */
@NullMarked
package io.kq.broker.request.log;

import org.jspecify.annotations.NullMarked;
