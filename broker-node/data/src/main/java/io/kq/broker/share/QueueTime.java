package io.kq.broker.share;

import io.kq.runtime.Clock;
import java.util.concurrent.TimeUnit;

/**
 * A clock in epoch milliseconds that never goes backwards. It reads the wall clock once, and adds
 * the elapsed monotonic time.
 */
record QueueTime(Clock clock, long startMillis, long startNanos) {
    private static final long STEP_MILLIS = 250;

    static QueueTime start(Clock clock) {
        // In this order, so that a pause between them makes no record early.
        return new QueueTime(clock, clock.epochMillis(), clock.nanoTime());
    }

    long millis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos);
    }

    /** When to wake up for a deadline, by the monotonic clock. */
    long alarmNanos(long deadlineMillis) {
        // A time in a later century would overflow.
        long dueMillis = Math.min(deadlineMillis, millis() + Integer.MAX_VALUE);
        return startNanos + TimeUnit.MILLISECONDS.toNanos(dueMillis - startMillis);
    }

    /** Whether this clock has diverged from the wall clock, to which delivery times refer. */
    boolean hasClockStepped() {
        long before = millis();
        long wall = clock.epochMillis();
        return wall < before - STEP_MILLIS || wall > millis() + STEP_MILLIS;
    }
}
