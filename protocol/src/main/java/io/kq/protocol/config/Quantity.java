package io.kq.protocol.config;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sizes and durations as people write them: {@code 1GiB}, {@code 64KiB}, {@code 7d}, {@code 500ms},
 * or Kafka's plain numbers of bytes and milliseconds. Any thread.
 */
public final class Quantity {

    private static final Pattern FORM = Pattern.compile("(-?[0-9]{1,19})\\s*([A-Za-z]*)");

    private Quantity() {}

    /**
     * Bytes; a number without a unit is bytes.
     *
     * @throws IllegalArgumentException with a message for a person
     */
    public static long bytes(String text) {
        return parse(
                text,
                Quantity::bytesPerUnit,
                "a size is a number of bytes, or has the unit KiB, MiB, GiB, TiB, kB, MB or GB");
    }

    /**
     * Milliseconds; a number without a unit is milliseconds.
     *
     * @throws IllegalArgumentException with a message for a person
     */
    public static long millis(String text) {
        return parse(
                text,
                Quantity::millisPerUnit,
                "a duration is a number of milliseconds, or has the unit ms, s, m, h, d or w");
    }

    /** The bytes in one {@code unit}, in upper or lower case; empty if it is not a unit of size. */
    public static OptionalLong bytesPerUnit(String unit) {
        return switch (unit.toLowerCase(Locale.ROOT)) {
            case "", "b" -> OptionalLong.of(1);
            case "kib" -> OptionalLong.of(1L << 10);
            case "mib" -> OptionalLong.of(1L << 20);
            case "gib" -> OptionalLong.of(1L << 30);
            case "tib" -> OptionalLong.of(1L << 40);
            case "kb" -> OptionalLong.of(1_000);
            case "mb" -> OptionalLong.of(1_000_000);
            case "gb" -> OptionalLong.of(1_000_000_000);
            default -> OptionalLong.empty();
        };
    }

    /**
     * The milliseconds in one {@code unit}; empty if it is not a unit of time. Lower case only: a
     * retention of {@code 1M} that is meant as a month must not become a minute.
     */
    public static OptionalLong millisPerUnit(String unit) {
        return switch (unit) {
            case "", "ms" -> OptionalLong.of(1);
            case "s" -> OptionalLong.of(1_000);
            case "m", "min" -> OptionalLong.of(60_000);
            case "h" -> OptionalLong.of(3_600_000);
            case "d" -> OptionalLong.of(86_400_000);
            case "w" -> OptionalLong.of(604_800_000);
            default -> OptionalLong.empty();
        };
    }

    private static long parse(String text, Function<String, OptionalLong> units, String forms) {
        Matcher matcher = FORM.matcher(text.strip());
        OptionalLong unit =
                matcher.matches() ? units.apply(matcher.group(2)) : OptionalLong.empty();
        if (unit.isEmpty()) {
            throw new IllegalArgumentException(forms + "; this is '" + text + "'");
        }
        try {
            return Math.multiplyExact(Long.parseLong(matcher.group(1)), unit.getAsLong());
        } catch (ArithmeticException | NumberFormatException tooLarge) {
            throw new IllegalArgumentException("'" + text + "' is out of range", tooLarge);
        }
    }
}
