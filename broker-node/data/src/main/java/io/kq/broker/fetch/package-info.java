/**
 * Reads partitions for consumers, independently of the wire protocol: fetch streams with
 * credit-based flow control, long polls, and the threads for lookups such as offsets by timestamp.
 * The entry point is {@link io.kq.broker.fetch.PartitionReads}. A {@link
 * io.kq.broker.stream.CreditedSession} is one consumer's stream, and a {@link
 * io.kq.broker.fetch.FetchSink} passes its data to the protocol layer.
 *
 * <p>A session has no thread of its own. The thread that wakes it drains it, which means that it
 * sends what is ready, and only one thread does so at a time. Hot data, which is in the page cache,
 * is sent directly. Cold data may have to come from the disk, and is read on a few background
 * threads. A read of remote storage returns nothing until its download has ended, which wakes the
 * consumer's session or poll.
 *
 * <p>May call {@code broker.partition}, {@code broker.stream}, {@code log}, {@code protocol} and
 * {@code runtime}.
 */
@NullMarked
package io.kq.broker.fetch;

import org.jspecify.annotations.NullMarked;
