package io.kq.metadata.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.nio.CharBuffer;

/**
 * Finds the tokens of an RE2 pattern, because RE2/J does not expose its parser. A scan of a whole
 * pattern takes linear time. Pure.
 */
public final class PatternSyntax {

    /** Not an operand: a repetition after it applies to what precedes it. */
    private static final Pattern FLAGS = Pattern.compile("^\\(\\?[a-zA-Z-]*\\)");

    private static final Pattern OPENING = Pattern.compile("^\\((?:\\?[a-zA-Z-]*:|\\?P?<\\w*>)?");
    private static final String BRACES = "\\{[^}\\\\]*\\}";
    private static final String ESCAPE = "\\\\(?:[pPx]" + BRACES + "|[pP].|.)";
    private static final String CLASS_CHARACTER = "(?:" + ESCAPE + "|[^\\]])";

    /** A named class cannot start or end a range. */
    private static final String NAMED_CLASS =
            "\\[:\\^?[a-z]+:\\]|\\\\(?:[pP]" + BRACES + "|[pP].|[dDsSwW])";

    private static final String RANGE_END = "(?:-" + CLASS_CHARACTER + ")?";

    /** A bracket is a literal if it comes first. */
    private static final String CLASS =
            "\\[\\^?(?:\\]"
                    + RANGE_END
                    + ")?(?:"
                    + NAMED_CLASS
                    + "|"
                    + CLASS_CHARACTER
                    + RANGE_END
                    + ")*\\]?";

    private static final Pattern ATOM =
            Pattern.compile("^(?:" + CLASS + "|" + ESCAPE + "|.)", Pattern.DOTALL);

    private PatternSyntax() {}

    /**
     * Compiles a valid pattern without capturing groups. RE2/J reserves room for all groups in each
     * active alternative, which is 16 MB for a thousand patterns that librdkafka has joined.
     */
    public static Pattern compile(String pattern) {
        StringBuilder plain = new StringBuilder(pattern.length());
        int start = 0;
        while (start < pattern.length()) {
            String token = pattern.substring(start, start + tokenLength(pattern, start));
            boolean captures = token.equals("(") || (token.startsWith("(") && token.endsWith(">"));
            plain.append(captures ? "(?:" : token);
            start += token.length();
        }
        return Pattern.compile(plain.toString());
    }

    private static int tokenLength(String pattern, int start) {
        if (pattern.startsWith("\\Q", start)) {
            int close = pattern.indexOf("\\E", start + 2);
            return (close < 0 ? pattern.length() : close + 2) - start;
        }
        return pattern.charAt(start) == '('
                ? Math.max(flagsLength(pattern, start), openingLength(pattern, start))
                : atomLength(pattern, start);
    }

    /** The length of the flags at {@code start}, such as {@code (?i)}; 0 if there are none. */
    public static int flagsLength(String pattern, int start) {
        return pattern.startsWith("(?", start) ? length(FLAGS, pattern, start) : 0;
    }

    /** The length of the parenthesis at {@code start}, with the group's name or flags. */
    public static int openingLength(String pattern, int start) {
        return pattern.startsWith("(?", start) ? length(OPENING, pattern, start) : 1;
    }

    /** The length of the class, escape or character at {@code start}. */
    public static int atomLength(String pattern, int start) {
        int first = pattern.codePointAt(start);
        return first == '[' || first == '\\'
                ? length(ATOM, pattern, start)
                : Character.charCount(first);
    }

    private static int length(Pattern token, String pattern, int start) {
        Matcher matcher = token.matcher(CharBuffer.wrap(pattern, start, pattern.length()));
        return matcher.lookingAt() ? matcher.end() : 0;
    }
}
