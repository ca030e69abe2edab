package io.kq.broker.console.rpc;

import io.kq.runtime.Clock;
import java.time.Duration;

/** How long one request may search. Its response says where the next one continues. */
record SearchDeadline(Clock clock, long dueNanos, long overNanos) {

    /** Often enough for a progress bar, and for a cancelled search to end soon. */
    private static final Duration STEP = Duration.ofSeconds(1);

    private static final Duration TIME_MAX = Duration.ofSeconds(10);

    /** For a client that shows progress and continues by itself. */
    static SearchDeadline inSteps(Clock clock) {
        long now = clock.nanoTime();
        return new SearchDeadline(clock, now + STEP.toNanos(), now + TIME_MAX.toNanos());
    }

    /** For a client that wants as much as one request can find. */
    static SearchDeadline whole(Clock clock) {
        long over = clock.nanoTime() + TIME_MAX.toNanos();
        return new SearchDeadline(clock, over, over);
    }

    /** Whether to stop at the next point where no work is lost. */
    boolean isDue() {
        return clock.nanoTime() - dueNanos >= 0;
    }

    /** Whether to stop now. */
    boolean isOver() {
        return clock.nanoTime() - overNanos >= 0;
    }
}
