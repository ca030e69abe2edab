package io.kq.broker.console.filter;

import java.util.HexFormat;
import java.util.function.Predicate;

/** Resolves JSON's escapes, which some serializers use for every character beyond ASCII. */
public final class JsonEscapes {

    private static final String LETTERS = "\"\\/bfnrt";
    private static final String MEANINGS = "\"\\/\b\f\n\r\t";
    private static final int UNICODE_ESCAPE_LENGTH = 6;

    private JsonEscapes() {}

    /** Whether the text passes the test as it is, or with its escapes resolved. */
    public static boolean anySpelling(String text, Predicate<String> test) {
        return test.test(text) || (text.indexOf('\\') >= 0 && test.test(resolve(text)));
    }

    /** The text need not be JSON: a backslash that starts no escape is kept. */
    private static String resolve(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        int i = 0;
        while (i < text.length()) {
            boolean escapes = text.charAt(i) == '\\' && i + 1 < text.length();
            int letter = escapes ? LETTERS.indexOf(text.charAt(i + 1)) : -1;
            if (letter >= 0) {
                plain.append(MEANINGS.charAt(letter));
                i += 2;
            } else if (escapes && isUnicodeEscape(text, i)) {
                plain.append(
                        (char) HexFormat.fromHexDigits(text, i + 2, i + UNICODE_ESCAPE_LENGTH));
                i += UNICODE_ESCAPE_LENGTH;
            } else {
                plain.append(text.charAt(i++));
            }
        }
        return plain.toString();
    }

    private static boolean isUnicodeEscape(String text, int start) {
        int end = start + UNICODE_ESCAPE_LENGTH;
        return end <= text.length()
                && text.charAt(start + 1) == 'u'
                && text.substring(start + 2, end).chars().allMatch(HexFormat::isHexDigit);
    }
}
