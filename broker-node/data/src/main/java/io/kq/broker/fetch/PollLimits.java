package io.kq.broker.fetch;

import java.time.Duration;

/**
 * The size and time limits of a Kafka fetch, which reads slices of the log.
 *
 * @param bytesMin the poll waits for this many bytes; below 1, it does not wait
 * @param bytesMax the limit for all partitions together. If negative, the poll returns no records,
 *     not even a first batch.
 * @param sendsFiles whether the connection can use sendfile, as one without TLS can
 */
public record PollLimits(int bytesMin, int bytesMax, Duration waitMax, boolean sendsFiles) {

    /** Returns only the watermarks, without waiting. */
    public static final PollLimits NO_RECORDS = new PollLimits(0, -1, Duration.ZERO);

    /** Limits for a caller that copies the bytes instead of using sendfile. */
    public PollLimits(int bytesMin, int bytesMax, Duration waitMax) {
        this(bytesMin, bytesMax, waitMax, false);
    }

    /**
     * Caps both sizes at {@code bytes}, so that the poll does not wait for more than it may return.
     */
    public PollLimits atMost(int bytes) {
        return new PollLimits(
                Math.min(bytesMin, bytes), Math.min(bytesMax, bytes), waitMax, sendsFiles);
    }

    /** Returns these limits with a wait time of zero. */
    public PollLimits withoutWait() {
        return new PollLimits(bytesMin, bytesMax, Duration.ZERO, sendsFiles);
    }
}
