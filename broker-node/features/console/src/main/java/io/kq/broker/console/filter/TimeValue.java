package io.kq.broker.console.filter;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A point in time, or a time of day. A date or month stands for its start, and the default offset
 * is UTC.
 *
 * @param seconds since the epoch, or since midnight
 */
record TimeValue(BigDecimal seconds, boolean isTimeOfDay) {

    private static final String TIME = "\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?";
    private static final Pattern TIME_OF_DAY = Pattern.compile(TIME);
    private static final Pattern POINT =
            Pattern.compile(
                    "(?<month>(?:\\d{4}|[+-]\\d{4,9})-\\d\\d)(?:(?<day>-\\d\\d)"
                            + "(?:[T ](?<time>"
                            + TIME
                            + ") ?(?<offset>Z|[+-]\\d\\d(?::?\\d\\d)?)?"
                            + "(?:\\[[\\w/+-]{1,40}])?)?)?");

    private static final Pattern LIKE_A_DATE = Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?(T.*)?");

    /** 1973 and 5138: no count lies between them in two units. */
    private static final BigDecimal EPOCH_SECONDS_MIN = new BigDecimal("1e8");

    private static final BigDecimal EPOCH_SECONDS_MAX = new BigDecimal("1e11");

    private static final int NANO_DIGITS = 9;

    /** Empty unless the text is in ISO 8601's extended format. */
    static Optional<TimeValue> parse(String text) {
        try {
            if (TIME_OF_DAY.matcher(text).matches()) {
                long nanos = LocalTime.parse(text).toNanoOfDay();
                return Optional.of(new TimeValue(BigDecimal.valueOf(nanos, NANO_DIGITS), true));
            }
            Matcher parts = POINT.matcher(text);
            return parts.matches() ? Optional.of(point(parts)) : Optional.empty();
        } catch (DateTimeException noSuchTime) {
            return Optional.empty();
        }
    }

    private static TimeValue point(Matcher parts) {
        Instant time =
                LocalDate.parse(parts.group("month") + Objects.toString(parts.group("day"), "-01"))
                        .atTime(LocalTime.parse(Objects.toString(parts.group("time"), "00:00")))
                        .toInstant(ZoneOffset.of(Objects.toString(parts.group("offset"), "Z")));
        BigDecimal fraction = BigDecimal.valueOf(time.getNano(), NANO_DIGITS);
        return new TimeValue(BigDecimal.valueOf(time.getEpochSecond()).add(fraction), false);
    }

    /** A count of seconds, milliseconds, microseconds or nanoseconds, as its size suggests. */
    static Optional<TimeValue> ofEpoch(BigDecimal count) {
        if (count.compareTo(EPOCH_SECONDS_MIN) < 0) {
            return Optional.empty();
        }
        return Stream.of(0, 3, 6, NANO_DIGITS)
                .map(digits -> count.scaleByPowerOfTen(-digits))
                .filter(scaled -> scaled.compareTo(EPOCH_SECONDS_MAX) < 0)
                .findFirst()
                .map(scaled -> new TimeValue(scaled, false));
    }

    /** Whether a date was probably meant, but the text is none. */
    static boolean isMistyped(String text) {
        return LIKE_A_DATE.matcher(text).matches() && parse(text).isEmpty();
    }

    /** Empty if only one of the two has a date. */
    Optional<Integer> order(TimeValue other) {
        return isTimeOfDay == other.isTimeOfDay
                ? Optional.of(seconds.compareTo(other.seconds))
                : Optional.empty();
    }
}
