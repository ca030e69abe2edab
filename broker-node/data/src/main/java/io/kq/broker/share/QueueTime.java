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
        // Read the wall clock first. A pause between the two reads then makes this clock slow, so
        // no record is delivered early.
        return new QueueTime(clock, clock.epochMillis(), clock.nanoTime());
    }

    long millis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos);
    }

    /** When to wake up for a deadline, by the monotonic clock. */
    long alarmNanos(long deadlineMillis) {
        // Cap the deadline, because one that is centuries away would overflow in nanoseconds.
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
