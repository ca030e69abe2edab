/**
 * The follower's state machine, as a pure function: {@code step(state, input, now) -> (state,
 * effects)}. It decides what to subscribe to, truncate, append and acknowledge. Entry point: {@link
 * io.kq.broker.partition.core.follower.FollowerCore}. Rule numbers refer to
 * docs/internals/replication.md.
 *
 * <p>It uses no threads, locks, clocks, randomness or I/O, so {@code partition.follower} runs it
 * under the replica's lock and simulations run the same code. May call {@code protocol.history} and
 * {@code Invariant}.
 */
@NullMarked
package io.kq.broker.partition.core.follower;

import org.jspecify.annotations.NullMarked;
