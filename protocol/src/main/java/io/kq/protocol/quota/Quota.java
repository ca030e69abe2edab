package io.kq.protocol.quota;

import java.math.BigDecimal;

/**
 * A quota that is set for an entity.
 *
 * @param name a {@link QuotaKind#key}, or one that only newer versions know
 * @param value the limit per node, in the {@linkplain QuotaKind#unit unit} of its kind
 */
public record Quota(QuotaEntity entity, String name, double value) {

    /** A quota whose value is a whole number. */
    public Quota(QuotaEntity entity, String name, long bytesPerSecond) {
        this(entity, name, (double) bytesPerSecond);
    }

    /** The value, rounded up. A byte rate is always whole. */
    public long bytesPerSecond() {
        return (long) Math.ceil(value);
    }

    /** The value as a decimal number, without a fraction if it is whole. */
    public String valueText() {
        return text(value);
    }

    /** Formats any value as {@link #valueText} does. */
    public static String text(double value) {
        if (isWhole(value)) {
            return Long.toString((long) value);
        }
        return Math.abs(value) < 1
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }

    /** Whether a {@code long} can hold the value. */
    public static boolean isWhole(double value) {
        return value == Math.rint(value) && Math.abs(value) <= (double) Long.MAX_VALUE;
    }
}
