package io.kq.broker.disk;

import io.kq.runtime.Backoff;
import java.time.Duration;

/**
 * How long a disk must be well before its node returns. That doubles with each relapse, so a disk
 * that fails now and then does not move the leaderships back and forth. Not thread-safe.
 */
final class Probation {
    /** A fault so long after the last one is no relapse. */
    private static final Duration FORGOTTEN = Duration.ofMinutes(30);

    private final Backoff lengths;
    private int faults;
    private long unwellNanos;

    Probation(Duration first, Duration max) {
        this.lengths = new Backoff(first, max);
    }

    void begin(long nowNanos) {
        faults = nowNanos - unwellNanos < FORGOTTEN.toNanos() ? faults + 1 : 1;
        unwellNanos = nowNanos;
    }

    /** Whether the disk has been well for as long as a first fault requires. */
    boolean passesShortest(long nowNanos) {
        return nowNanos - unwellNanos >= lengths.delay(0).toNanos();
    }

    /** Records the disk's state, and returns whether it has been well for long enough. */
    boolean passes(boolean well, long nowNanos) {
        if (!well) {
            unwellNanos = nowNanos;
        }
        return nowNanos - unwellNanos >= lengths.delay(faults - 1).toNanos();
    }
}
