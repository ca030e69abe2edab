package io.kq.broker.tiering;

import io.kq.runtime.Clock;
import java.time.Duration;

/**
 * The time of one step.
 *
 * @param millis wall clock, for retention
 * @param nanos monotonic, for delays
 */
record Moment(long millis, long nanos) {

    static Moment of(Clock clock) {
        return new Moment(clock.epochMillis(), clock.nanoTime());
    }

    boolean isAtLeast(Duration delay, Moment after) {
        return nanos - after.nanos >= delay.toNanos();
    }
}
