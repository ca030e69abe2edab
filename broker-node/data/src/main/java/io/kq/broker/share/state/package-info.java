/**
 * The stored state of share partitions, in the topic {@code __share_group_state} (ADR 115). {@link
 * io.kq.broker.share.state.ShareStates} is what a share partition calls, and {@link
 * io.kq.broker.share.state.StatePartition} serves it at the leader of a partition of that topic.
 * Any thread. Imports {@code broker.partition.core.share} and {@code broker.capacity}.
 */
@NullMarked
package io.kq.broker.share.state;

import org.jspecify.annotations.NullMarked;
