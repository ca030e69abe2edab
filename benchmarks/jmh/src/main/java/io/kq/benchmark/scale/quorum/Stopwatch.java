package io.kq.benchmark.scale.quorum;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Times one step. */
record Stopwatch(long startNanos) {

    /** Far beyond every target: a step that takes this long is stuck. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    static Stopwatch start() {
        return new Stopwatch(System.nanoTime());
    }

    double millis() {
        return (System.nanoTime() - startNanos) / 1e6;
    }

    /** Waits for the condition and returns the milliseconds since the start. */
    double millisUntil(String what, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (millis() > TIMEOUT.toMillis()) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return millis();
    }

    static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
