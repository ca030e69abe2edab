package io.kq.broker.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A key, value or header value.
 *
 * @param text its decoded JSON, or else its bytes read as UTF-8
 * @param hex for binary data, the bytes as the console shows them: {@code 00 ff}; else empty
 */
public record Content(String text, String hex) {

    private static final char REPLACEMENT = '\uFFFD';
    private static final Pattern COLOUR_CODE = Pattern.compile("\\x1b\\[[\\d;]*[mK]");

    public static Content ofText(String text) {
        return new Content(text, "");
    }

    /**
     * Bytes are binary if they are not UTF-8, or have a control character other than spacing and
     * colour codes.
     */
    public static Content ofBytes(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        String plain = COLOUR_CODE.matcher(text).replaceAll("");
        boolean binary =
                plain.chars().anyMatch(c -> c < ' ' && c != '\t' && c != '\n' && c != '\r')
                        || (text.indexOf(REPLACEMENT) >= 0
                                && !Arrays.equals(text.getBytes(UTF_8), bytes));
        return new Content(text, binary ? HexFormat.ofDelimiter(" ").formatHex(bytes) : "");
    }
}
