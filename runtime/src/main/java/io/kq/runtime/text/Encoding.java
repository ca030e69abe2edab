package io.kq.runtime.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Optional;

/**
 * The encoding of a text, detected from its first bytes. Legacy code pages are never guessed: the
 * same byte is a different letter in each.
 *
 * @param markBytes length of the byte order mark; 0 if there is none
 */
public record Encoding(Charset charset, int markBytes) {

    /** {@link #detect} looks at no more bytes than this. */
    public static final int SAMPLE_BYTES = 64;

    /** Detects the encoding of the first {@code length} bytes; the default is UTF-8. */
    public static Encoding detect(byte[] bytes, int length) {
        if (startsWith(bytes, length, 0xef, 0xbb, 0xbf)) {
            return new Encoding(UTF_8, 3);
        } else if (startsWith(bytes, length, 0xff, 0xfe, 0, 0)) {
            return new Encoding(Charset.forName("UTF-32LE"), 4);
        } else if (startsWith(bytes, length, 0, 0, 0xfe, 0xff)) {
            return new Encoding(Charset.forName("UTF-32BE"), 4);
        } else if (startsWith(bytes, length, 0xff, 0xfe)) {
            return new Encoding(UTF_16LE, 2);
        } else if (startsWith(bytes, length, 0xfe, 0xff)) {
            return new Encoding(UTF_16BE, 2);
        }
        int sample = Math.min(length, SAMPLE_BYTES);
        if (isMostlyAscii(bytes, sample, 0)) {
            return new Encoding(UTF_16LE, 0);
        }
        return new Encoding(isMostlyAscii(bytes, sample, 1) ? UTF_16BE : UTF_8, 0);
    }

    /**
     * Whether three in four UTF-16 code units, whose low byte is at {@code low}, are ASCII text.
     */
    private static boolean isMostlyAscii(byte[] bytes, int length, int low) {
        int units = length / 2;
        int ascii = 0;
        for (int i = 0; i < units * 2; i += 2) {
            byte b = bytes[i + low];
            boolean text = b >= ' ' || b == '\t' || b == '\r' || b == '\n';
            ascii += text && bytes[i + 1 - low] == 0 ? 1 : 0;
        }
        return units >= 2 && ascii * 4 >= units * 3;
    }

    /** Names the format, if the bytes start like a file that is often mistaken for text. */
    public static Optional<String> otherFormat(byte[] bytes, int length) {
        if (startsWith(bytes, length, 0x1f, 0x8b, 0x08)) {
            return Optional.of("a gzip file; decompress it");
        } else if (startsWith(bytes, length, 0x28, 0xb5, 0x2f, 0xfd)) {
            return Optional.of("a zstd file; decompress it");
        } else if (startsWith(bytes, length, 'P', 'K', 3, 4)) {
            return Optional.of(
                    "a ZIP archive or an Office document; extract it or save it as text");
        } else if (startsWith(bytes, length, 0xd0, 0xcf, 0x11, 0xe0)) {
            return Optional.of("an Office document; save it as text");
        } else if (startsWith(bytes, length, '{', '\\', 'r', 't', 'f')) {
            return Optional.of("a rich text (RTF) document; save it as plain text");
        }
        return Optional.empty();
    }

    private static boolean startsWith(byte[] bytes, int length, int... prefix) {
        for (int i = 0; i < prefix.length; i++) {
            if (i >= length || (bytes[i] & 0xff) != prefix[i]) {
                return false;
            }
        }
        return true;
    }
}
