package io.kq.runtime.io;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small text files as editors and shells save them: UTF-8, or UTF-16 with a byte order mark. */
public final class EditedText {

    /** Far more than any bundle of certificates or keys; a wrong path must not fill the heap. */
    public static final int BYTES_MAX = 4 << 20;

    private EditedText() {}

    /**
     * The content of a file.
     *
     * @throws IOException it is unreadable, or larger than {@link #BYTES_MAX}
     */
    public static byte[] readBytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(BYTES_MAX + 1);
            if (content.length > BYTES_MAX) {
                throw new IOException(
                        file + " is larger than the maximum of " + (BYTES_MAX >> 20) + " MiB");
            }
            return content;
        }
    }

    /** The text without its byte order mark. Malformed bytes become U+FFFD. */
    public static String decode(byte[] content) {
        return withoutMark(new String(content, charsetOf(content)));
    }

    /** The same for text in which a replaced character would go unnoticed. */
    public static String decodeStrictly(byte[] content) throws CharacterCodingException {
        return withoutMark(
                charsetOf(content).newDecoder().decode(ByteBuffer.wrap(content)).toString());
    }

    private static Charset charsetOf(byte[] content) {
        int mark = content.length < 2 ? 0 : (content[0] & 0xff) << 8 | (content[1] & 0xff);
        return mark == 0xfeff || mark == 0xfffe ? UTF_16 : UTF_8;
    }

    private static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
