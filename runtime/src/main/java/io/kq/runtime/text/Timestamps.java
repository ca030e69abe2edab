package io.kq.runtime.text;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Points in time as users write them. A form with two plausible readings, such as {@code
 * 01/02/2026}, {@code CST} or a number that may be seconds, is refused.
 */
public final class Timestamps {

    private static final Pattern DATE_TIME =
            Pattern.compile(
                    "(?:(?<year>\\d{4})(?<dash>[-/.])(?<month>\\d\\d?)\\k<dash>(?<day>\\d\\d?)"
                            + "|(?<basic>\\d{8})(?=[Tt]))"
                            + "(?:(?:[Tt_]|\\h+)(?<hour>\\d\\d?)(?<colon>:?)(?<minute>\\d\\d)"
                            + "(?:\\k<colon>(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?)?"
                            + "(?:\\h*(?<half>[AaPp])[Mm]\\b)?\\h*(?<zone>.*))?");

    /** With an optional name after it, as Java and Go print one; the offset is decisive. */
    private static final Pattern OFFSET =
            Pattern.compile(
                    "(?i)(?:UTC|GMT|Z|(?:UTC|GMT)?(?<sign>[+-])(?<hours>\\d\\d?)"
                            + "(?::?(?<minutes>\\d\\d))?)(?:\\[[\\w/+:-]+]|\\h+[A-Z]{3,5})?");

    private static final Pattern EPOCH_SECONDS = Pattern.compile("@\\d{1,11}(\\.\\d{1,9})?");
    private static final Pattern YEAR_LAST = Pattern.compile("\\d\\d?[-/.]\\d\\d?[-/.]\\d{2,4}.*");
    private static final Pattern COMPACT_DATE =
            Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])[0-3]\\d(\\d{4}|\\d{6})?");

    /** Numbers of 13 digits, and of 12 from 1980 on, are milliseconds and nothing else. */
    private static final long MILLIS_MIN = 315_532_800_000L;

    private static final long MILLIS_MAX = 9_999_999_999_999L;

    private Timestamps() {}

    /**
     * Parses a date, a date and time, epoch milliseconds or {@code @SECONDS}. Without a zone the
     * time is UTC, as in Kafka's tools.
     *
     * @return milliseconds since the epoch; negative before 1970
     * @throws IllegalArgumentException the message quotes the text and says why
     */
    public static long parse(String typed) {
        String text = TextFile.trim(typed);
        if (isNumber(text)) {
            return millis(text);
        }
        if (EPOCH_SECONDS.matcher(text).matches()) {
            return new BigDecimal(text.substring(1)).movePointRight(3).longValue();
        }
        Matcher fields = DATE_TIME.matcher(text);
        if (!fields.matches()) {
            throw refused(
                    text,
                    YEAR_LAST.matcher(text).matches()
                            ? "is ambiguous; write the year first, as in 2026-11-22T10:00:00Z"
                            : "is not a timestamp such as 2026-11-22T10:00:00Z");
        }
        try {
            LocalDateTime local = LocalDateTime.of(date(fields), time(fields));
            return local.toInstant(offset(text, fields.group("zone"), local)).toEpochMilli();
        } catch (DateTimeException e) {
            throw refused(
                    text, "is not a timestamp such as 2026-11-22T10:00:00Z: " + e.getMessage());
        }
    }

    /** Whether the text is only digits. */
    public static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Says what else a number that is given as milliseconds looks like, if anything. */
    public static Optional<String> otherUnit(long number) {
        String digits = Long.toString(number);
        if (COMPACT_DATE.matcher(digits).matches()) {
            return Optional.of("looks like a date; write it as in 2026-11-22T10:00:00Z");
        }
        if (number <= 0 || number == Long.MAX_VALUE) {
            return Optional.empty();
        }
        return switch (digits.length()) {
            case 9, 10 -> Optional.of(looksLike("seconds", number * 1_000));
            case 15, 16 -> Optional.of(looksLike("microseconds", number / 1_000));
            case 18, 19 -> Optional.of(looksLike("nanoseconds", number / 1_000_000));
            default -> Optional.empty();
        };
    }

    private static String looksLike(String unit, long millis) {
        return "looks like "
                + unit
                + ", not milliseconds, since 1970; write "
                + millis
                + " or "
                + Instant.ofEpochMilli(millis);
    }

    private static long millis(String digits) {
        long number;
        try {
            number = Long.parseLong(digits);
        } catch (NumberFormatException tooLarge) {
            throw refused(digits, "is not a timestamp: the number is too large");
        }
        if (number == 0
                || number == Long.MAX_VALUE
                || (number >= MILLIS_MIN && number <= MILLIS_MAX)) {
            return number;
        }
        throw refused(
                digits,
                otherUnit(number)
                        .orElse(
                                "would be "
                                        + Instant.ofEpochMilli(number)
                                        + " as milliseconds since 1970; write the time that you"
                                        + " mean in that form"));
    }

    private static LocalDate date(Matcher fields) {
        String basic = fields.group("basic");
        if (basic != null) {
            int digits = Integer.parseInt(basic);
            return LocalDate.of(digits / 10_000, digits / 100 % 100, digits % 100);
        }
        return LocalDate.of(number(fields, "year"), number(fields, "month"), number(fields, "day"));
    }

    private static LocalTime time(Matcher fields) {
        int hour = number(fields, "hour");
        String half = fields.group("half");
        if (half != null) {
            if (hour < 1 || hour > 12) {
                throw new DateTimeException("with AM or PM, the hour is from 1 to 12");
            }
            hour = hour % 12 + (half.equalsIgnoreCase("p") ? 12 : 0);
        }
        String fraction = fields.group("fraction");
        int nanos =
                fraction == null ? 0 : Integer.parseInt((fraction + "00000000").substring(0, 9));
        return LocalTime.of(hour, number(fields, "minute"), number(fields, "second"), nanos);
    }

    private static ZoneOffset offset(String text, @Nullable String zone, LocalDateTime local) {
        if (zone == null || zone.isEmpty()) {
            return ZoneOffset.UTC;
        }
        Matcher offset = OFFSET.matcher(zone);
        if (offset.matches()) {
            int sign = "-".equals(offset.group("sign")) ? -1 : 1;
            return ZoneOffset.ofHoursMinutes(
                    sign * number(offset, "hours"), sign * number(offset, "minutes"));
        }
        if (!zone.contains("/")) {
            throw refused(
                    text,
                    "has an unknown or ambiguous time zone, '"
                            + zone.toUpperCase(Locale.ROOT)
                            + "'; write Z, an offset such as +01:00, or a region such as"
                            + " Europe/Paris");
        }
        String region = zone.replace("[", "").replace("]", "");
        List<ZoneOffset> offsets = ZoneId.of(region).getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw refused(text, "is skipped or repeated when the clocks change; write an offset");
        }
        return offsets.get(0);
    }

    private static int number(Matcher fields, String group) {
        String digits = fields.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private static IllegalArgumentException refused(String text, String why) {
        return new IllegalArgumentException("'" + text + "' " + why);
    }
}
