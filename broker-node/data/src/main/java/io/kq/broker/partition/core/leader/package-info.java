/**
 * The partition leader's state machine, as a pure function: {@code step(state, input, now) ->
 * (state, effects)}. It decides the high watermark, acknowledgements, follower subscriptions and
 * ISR proposals. Entry point: {@link io.kq.broker.partition.core.leader.LeaderCore}. Rule numbers
 * refer to docs/internals/replication.md.
 *
 * <p>It uses no threads, locks, clocks, randomness or I/O, so {@code broker.partition} runs it
 * under the partition lock and simulations run the same code. May call only the JDK and {@code
 * Invariant}.
 */
@NullMarked
package io.kq.broker.partition.core.leader;

import org.jspecify.annotations.NullMarked;
