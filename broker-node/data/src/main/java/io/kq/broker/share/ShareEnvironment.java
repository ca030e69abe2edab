package io.kq.broker.share;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.share.state.ShareStates;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.RandomSource;

/**
 * What all share partitions of a node have in common.
 *
 * @param records the node's budget of unfinished records
 * @param random a source that any thread may use
 */
public record ShareEnvironment(
        ShareStates states,
        StoreBudget records,
        EventLoop timers,
        Clock clock,
        RandomSource random) {}
