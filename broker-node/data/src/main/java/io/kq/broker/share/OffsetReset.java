package io.kq.broker.share;

import java.time.Duration;
import java.time.format.DateTimeParseException;

/**
 * Where a share group starts in a partition for which it has no offset.
 *
 * @param age for {@code BY_DURATION}, the age of the oldest record to deliver; otherwise zero
 */
public record OffsetReset(Kind kind, Duration age) {
    private static final String BY_DURATION = "by_duration:";
    public static final String RANGE = "latest, earliest, by_duration:PT1H";

    /** The values of {@code share.auto.offset.reset}. */
    public enum Kind {
        LATEST,
        EARLIEST,
        BY_DURATION
    }

    /**
     * Parses the config's value. The message of an {@link IllegalArgumentException} is the end of a
     * sentence about that value.
     */
    public static OffsetReset parse(String text) {
        if (text.startsWith(BY_DURATION)) {
            return new OffsetReset(Kind.BY_DURATION, age(text.substring(BY_DURATION.length())));
        }
        return switch (text) {
            case "latest" -> new OffsetReset(Kind.LATEST, Duration.ZERO);
            case "earliest" -> new OffsetReset(Kind.EARLIEST, Duration.ZERO);
            default -> throw new IllegalArgumentException("is not one of " + RANGE);
        };
    }

    private static Duration age(String text) {
        try {
            Duration age = Duration.parse(text);
            if (age.isNegative()) {
                throw new IllegalArgumentException("has a negative duration");
            }
            return Duration.ofMillis(age.toMillis());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "does not have an ISO 8601 duration such as PT1H or P7D", e);
        }
    }
}
