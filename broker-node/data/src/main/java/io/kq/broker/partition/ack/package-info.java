/**
 * Tracks the appends that wait for an acknowledgement, in order and with deadlines, and requests
 * the syncs of partitions with {@code flush=fsync}. A partition's leader or follower calls and
 * guards these classes, which make no replication decisions. May call {@code log}, {@code protocol}
 * and {@code runtime}.
 */
@NullMarked
package io.kq.broker.partition.ack;

import org.jspecify.annotations.NullMarked;
