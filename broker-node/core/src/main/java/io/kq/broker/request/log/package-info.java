/**
 * The operations on partitions, for every protocol: produce, fetch, offset lookups, record deletion
 * and producer ids. Each authorizes the request, routes it to the partition's leader and counts its
 * traffic. Entry type: {@link io.kq.broker.request.log.LogOperations}. A listener decides what to
 * do with a partition that another node leads: gRPC forwards the request, Kafka names the leader.
 *
 * <p>Threads: appends and hot reads run on the caller's event loop, and anything that may block on
 * background threads. May call {@code broker.request}, {@code broker.partition}, {@code
 * broker.fetch}, {@code broker.stream}, {@code log}, {@code metadata}, {@code protocol} and {@code
 * runtime}.
 */
@NullMarked
package io.kq.broker.request.log;

import org.jspecify.annotations.NullMarked;
