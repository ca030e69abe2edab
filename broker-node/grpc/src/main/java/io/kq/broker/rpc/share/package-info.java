/**
 * Share groups over gRPC. Entry point: {@link io.kq.broker.rpc.share.ShareGroupService}. A node
 * sends a member's heartbeats, and asks the leaders of its partitions for records, so that a client
 * needs neither metadata nor timers. Any thread unless a type says otherwise; nothing blocks. May
 * import {@code broker.request}, its values, {@code broker.rpc} and the metadata image.
 */
@NullMarked
package io.kq.broker.rpc.share;

import org.jspecify.annotations.NullMarked;
