package io.kq.broker.request.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.kq.protocol.RejectedException;

/** Rejects regular expressions that are invalid, or too expensive to compile or match. Pure. */
final class PatternChecks {

    /** The longest string of the Kafka protocol. */
    private static final int BYTES_MAX = Short.MAX_VALUE;

    /** Limited because each Unicode class compiles to a table of several KiB. */
    private static final int UNICODE_CLASSES_MAX = 500;

    private static final int REPETITIONS_MAX = 1000;
    private static final int ELEMENTS_MAX = 40_000;

    /** Limits the longest sequence of elements, because the matcher recurses through it. */
    private static final int DEPTH_MAX = 4000;

    /**
     * Limits the matching steps per character, because a coordinator matches the pattern against
     * every topic name on its event loop.
     */
    private static final int WIDTH_MAX = 2000;

    private static final int QUOTED_CHARS_MAX = 200;

    private PatternChecks() {}

    /**
     * Checks the pattern in a field.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static void require(String field, String pattern) {
        requireAtMost(field, "The length in bytes", pattern.getBytes(UTF_8).length, BYTES_MAX);
        requireAtMost(
                field,
                "The number of Unicode classes",
                unicodeClasses(pattern),
                UNICODE_CLASSES_MAX);
        PatternExpansion expansion = PatternExpansion.of(pattern);
        requireAtMost(
                field,
                "The product of the nested repetitions",
                expansion.repetitions(),
                REPETITIONS_MAX);
        requireAtMost(
                field,
                "With repetitions written out, the number of elements",
                expansion.elements(),
                ELEMENTS_MAX);
        requireAtMost(
                field,
                "For each character of a name, the number of matching steps",
                expansion.cost().width(),
                WIDTH_MAX);
        requireAtMost(
                field,
                "With two for each alternative, the longest sequence of elements",
                expansion.depth(),
                DEPTH_MAX);
        try {
            Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            String message = String.valueOf(e.getMessage());
            throw GroupLimits.invalid(
                    field,
                    field
                            + " is not a valid regular expression (RE2): "
                            + message.substring(0, Math.min(message.length(), QUOTED_CHARS_MAX)));
        }
    }

    private static int unicodeClasses(String pattern) {
        int count = 0;
        for (int i = pattern.indexOf('\\'); i >= 0; i = pattern.indexOf('\\', i + 2)) {
            count += pattern.regionMatches(true, i, "\\p", 0, 2) ? 1 : 0;
        }
        return count;
    }

    private static void requireAtMost(String field, String measure, long value, int max) {
        if (value > max) {
            throw GroupLimits.invalid(
                            field,
                            measure
                                    + " of "
                                    + field
                                    + " is "
                                    + value
                                    + "; the maximum is "
                                    + max
                                    + ". Use fewer or simpler patterns.")
                    .with(GroupLimits.MAXIMUM, Integer.toString(max));
        }
    }
}
