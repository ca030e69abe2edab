package io.kq.broker.scrub;

import java.time.Duration;

/**
 * How often and how fast replicas are checked.
 *
 * @param interval from the end of one pass to the start of the next
 * @param bytesPerSecond 0 turns the scrubber off
 * @param directReads whether to bypass the page cache
 */
public record ScrubSettings(Duration interval, long bytesPerSecond, boolean directReads) {

    private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(10);
    private static final Duration PASS_ALLOWANCE = Duration.ofDays(21);

    /** The cost of a step that reads little: it still opens a file and seeks. */
    private static final long STEP_BYTES_MIN = 64 << 10;

    boolean isEnabled() {
        return bytesPerSecond > 0;
    }

    /** The wait after a start, which has enough disk work, and between attempts at a repair. */
    Duration retryDelay() {
        return interval.compareTo(RETRY_DELAY_MAX) < 0 ? interval : RETRY_DELAY_MAX;
    }

    Duration pauseAfter(long bytesRead) {
        return Duration.ofSeconds(Math.max(STEP_BYTES_MIN, bytesRead)).dividedBy(bytesPerSecond);
    }

    boolean isOverdue(Duration passAge) {
        return isEnabled() && passAge.compareTo(interval.plus(PASS_ALLOWANCE)) > 0;
    }
}
