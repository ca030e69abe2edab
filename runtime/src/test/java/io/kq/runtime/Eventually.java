package io.kq.runtime;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * The one way in which a test waits for another thread or process: for a condition, with a generous
 * bound.
 */
public final class Eventually {

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final long PAUSE_NANOS_MIN = 10_000_000L;

    private Eventually() {}

    /**
     * Waits until {@code condition} holds; fails with {@code what} and the last exception after a
     * minute. An {@link AssertionError} from the condition ends the wait at once.
     */
    public static void eventually(String what, Callable<Boolean> condition) {
        eventually(what, BOUND, condition);
    }

    /** The same with another bound. */
    public static void eventually(String what, Duration bound, Callable<Boolean> condition) {
        long deadline = System.nanoTime() + bound.toNanos();
        Exception last = null;
        do {
            long began = System.nanoTime();
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception e) {
                last = e;
            }
            // Many a look is a process of its own: it must not take the processors from what it
            // waits for.
            LockSupport.parkNanos(Math.max(PAUSE_NANOS_MIN, System.nanoTime() - began));
        } while (System.nanoTime() < deadline);
        ThreadDumps.save(what);
        throw new AssertionError("not within " + bound + ": " + what, last);
    }
}
