package io.kq.broker.share;

import io.kq.broker.share.RetentionHolds.Expiry;
import java.time.Duration;

/**
 * Bounds how long one partition may exceed its size limit or the longest hold. Pure; one thread at
 * a time.
 */
final class ForcedDeletion {

    /** For dead letters and running jobs, or for a coordinator that does not respond. */
    static final Duration WAIT_MAX = Duration.ofMinutes(15);

    private long awaitedEnd;
    private long sinceNanos;

    /**
     * How far the log start may move.
     *
     * @param heldFrom at least the log start offset
     */
    long deletableEnd(Expiry expiry, long heldFrom, long nowNanos) {
        if (awaitedEnd <= heldFrom || awaitedEnd > expiry.forcedEnd()) {
            awaitedEnd = expiry.forcedEnd() > heldFrom ? expiry.forcedEnd() : 0;
            sinceNanos = nowNanos;
        }
        return Math.min(
                expiry.end(), nowNanos - sinceNanos >= WAIT_MAX.toNanos() ? awaitedEnd : heldFrom);
    }
}
