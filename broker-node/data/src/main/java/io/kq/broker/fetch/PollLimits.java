package io.kq.broker.fetch;

import java.time.Duration;

/**
 * When a poll for slices completes, and with how much.
 *
 * @param bytesMin it waits for this much; less than 1: it does not wait
 * @param bytesMax over all partitions; negative: it returns no records, not even a first batch
 * @param sendsFiles whether the connection can send from a file, as one without TLS can
 */
public record PollLimits(int bytesMin, int bytesMax, Duration waitMax, boolean sendsFiles) {

    /** Only the watermarks, at once. */
    public static final PollLimits NO_RECORDS = new PollLimits(0, -1, Duration.ZERO);

    /** For a caller that copies the bytes. */
    public PollLimits(int bytesMin, int bytesMax, Duration waitMax) {
        this(bytesMin, bytesMax, waitMax, false);
    }

    /** The same for at most {@code bytes}; it does not wait for more than it may return. */
    public PollLimits atMost(int bytes) {
        return new PollLimits(
                Math.min(bytesMin, bytes), Math.min(bytesMax, bytes), waitMax, sendsFiles);
    }

    /** The same sizes, at once. */
    public PollLimits withoutWait() {
        return new PollLimits(bytesMin, bytesMax, Duration.ZERO, sendsFiles);
    }
}
