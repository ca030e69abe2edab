package io.kq.log;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchViolation;

/**
 * How far a record's create time may be from the leader's clock: Kafka's {@code
 * message.timestamp.before.max.ms} and {@code message.timestamp.after.max.ms}.
 */
public record TimestampBounds(long beforeMillisMax, long afterMillisMax) {

    /** Kafka's defaults. */
    public static final TimestampBounds DEFAULT =
            new TimestampBounds(Long.MAX_VALUE, AppendChecks.CLOCK_AHEAD_MAX.toMillis());

    /** The timestamp of a record that has none. It is always allowed. */
    static final long NO_TIMESTAMP = -1;

    /** Whether old records are rejected. A batch's header does not tell its oldest timestamp. */
    boolean limitsAge() {
        return beforeMillisMax != Long.MAX_VALUE;
    }

    boolean allows(long timestampMillis, long nowMillis) {
        return timestampMillis == NO_TIMESTAMP
                || (timestampMillis >= earliest(nowMillis) && timestampMillis <= latest(nowMillis));
    }

    /**
     * Returns the error for a timestamp that is not allowed.
     *
     * @param subject the record or batch that has the timestamp, as the message names it
     */
    RejectedException violated(String subject, long timestampMillis, long nowMillis) {
        String bound =
                timestampMillis > latest(nowMillis)
                        ? afterMillisMax
                                + " ms after the broker's clock (message.timestamp.after.max.ms)"
                        : beforeMillisMax
                                + " ms before the broker's clock (message.timestamp.before.max.ms)";
        return BatchViolation.TIMESTAMP.mark(
                new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        subject
                                + " has the timestamp "
                                + timestampMillis
                                + ", which is more than "
                                + bound
                                + "; the clock is at "
                                + nowMillis));
    }

    private long earliest(long nowMillis) {
        return nowMillis - beforeMillisMax;
    }

    private long latest(long nowMillis) {
        return nowMillis + Math.min(afterMillisMax, Long.MAX_VALUE - nowMillis);
    }
}
