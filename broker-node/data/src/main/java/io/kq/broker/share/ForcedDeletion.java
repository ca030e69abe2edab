package io.kq.broker.share;

import io.kq.broker.share.RetentionHolds.Expiry;
import java.time.Duration;

/**
 * Limits how long unfinished jobs can delay the deletion of records that exceed {@code
 * retention.bytes} or the longest time for which jobs are kept. One instance per partition, used by
 * one thread at a time. The time is passed in.
 */
final class ForcedDeletion {

    /**
     * How long a deletion waits for dead letters to be written, running jobs to finish, or a
     * coordinator to respond.
     */
    static final Duration WAIT_MAX = Duration.ofMinutes(15);

    private long awaitedEnd;
    private long sinceNanos;

    /**
     * Returns the offset up to which the log start may advance. That is {@code heldFrom} until an
     * overdue deletion has waited for {@link #WAIT_MAX}.
     *
     * @param heldFrom the first offset that unfinished jobs still need; at least the log start
     *     offset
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
