package io.kq.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/** The header that schedules a record in share groups that set {@code share.delivery.delay.ms}. */
public final class DeliveryTime {

    /**
     * The header's key. Its value is milliseconds since the epoch, in decimal digits. If a record
     * has several, the last one applies.
     */
    public static final String HEADER = "kq.deliver.at";

    /** The latest valid time, the end of the year 9999. A larger number must be in another unit. */
    public static final long MILLIS_MAX = 253_402_300_799_999L;

    /** The result of {@link #parse} for a value that is not a valid time. */
    public static final long MALFORMED = -1;

    private DeliveryTime() {}

    /** The header's value for a time. */
    public static byte[] format(long epochMillis) {
        return Long.toString(epochMillis).getBytes(UTF_8);
    }

    /** The time in a header's value, or {@link #MALFORMED}. */
    public static long parse(byte @Nullable [] value) {
        if (value == null || value.length == 0) {
            return MALFORMED;
        }
        long millis = 0;
        for (byte digit : value) {
            millis = millis * 10 + (digit - '0');
            if (digit < '0' || digit > '9' || millis > MILLIS_MAX) {
                return MALFORMED;
            }
        }
        // Ten digits are seconds. As a time in 1970, they would run the job at once.
        return millis >= 1_000_000_000L && millis < 10_000_000_000L ? MALFORMED : millis;
    }
}
