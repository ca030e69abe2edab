package io.kq.runtime;

import java.time.Duration;

/** Exponential backoff: a retry delay that doubles up to a limit. The caller counts failures. */
public record Backoff(Duration first, Duration max) {

    /** For a client's request to a leader or coordinator that may be moving. */
    public static final Backoff REQUEST = ofMillis(20, 500);

    private static final int JITTER_PERCENT = 20;

    public Backoff {
        Invariant.check(
                first.toNanos() > 0 && first.compareTo(max) <= 0, "backoff %s to %s", first, max);
    }

    public static Backoff ofMillis(long first, long max) {
        return new Backoff(Duration.ofMillis(first), Duration.ofMillis(max));
    }

    /** The delay after a failure that follows {@code earlierFailures} others. */
    public Duration delay(int earlierFailures) {
        long nanos = first.toNanos();
        boolean overflows = earlierFailures >= Long.numberOfLeadingZeros(nanos);
        return overflows
                ? max
                : Duration.ofNanos(Math.min(nanos << earlierFailures, max.toNanos()));
    }

    /** Up to a fifth shorter, so that callers that failed together do not retry together. */
    public Duration delay(int earlierFailures, RandomSource jitter) {
        int percent = 100 - jitter.nextInt(JITTER_PERCENT + 1);
        return Duration.ofNanos(delay(earlierFailures).toNanos() / 100 * percent);
    }
}
