package io.kq.runtime.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A small text file of a user, in any {@link Encoding} and with any line endings. Bytes that are
 * not text are an error that names their line, unless the caller skips that line, as it does a
 * comment. Immutable.
 */
public final class TextFile {

    /** Far more than any settings or certificates; a wrong path must not fill the heap. */
    public static final int BYTES_MAX = 4 << 20;

    private static final char BYTE_ORDER_MARK = '\ufeff';

    /** DOS tools end a file with it. */
    private static final char END_OF_FILE = 0x1a;

    /**
     * One line, without its line ending.
     *
     * @param number from 1
     * @param malformed whether it had bytes that are not text; they are U+FFFD in {@code text}
     */
    public record Line(int number, String text, boolean malformed) {}

    private final String name;
    private final Charset charset;
    private final String text;

    /** The positions in {@link #text} that stand for malformed bytes. */
    private final BitSet malformed = new BitSet();

    private final Optional<String> otherFormat;

    private TextFile(String name, byte[] content) {
        Encoding encoding = Encoding.detect(content, content.length);
        this.name = name;
        this.charset = encoding.charset();
        this.otherFormat = Encoding.otherFormat(content, content.length);
        this.text = decode(ByteBuffer.wrap(content).position(encoding.markBytes()));
    }

    /**
     * Reads a file of at most {@link #BYTES_MAX} bytes.
     *
     * @throws IOException it is unreadable or too large
     */
    public static TextFile read(Path file) throws IOException {
        return read(file, BYTES_MAX);
    }

    /** The same with another limit, a whole number of MiB. */
    public static TextFile read(Path file, int bytesMax) throws IOException {
        return of(file.toString(), readBytes(file, bytesMax));
    }

    /** Decodes content that came from elsewhere; messages call it {@code name}. */
    public static TextFile of(String name, byte[] content) {
        return new TextFile(name, content);
    }

    /** The undecoded content, for files that may be binary. A pipe can be read too. */
    public static byte[] readBytes(Path file, int bytesMax) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(bytesMax + 1);
            if (content.length > bytesMax) {
                throw new IOException(
                        file + " is larger than the maximum of " + (bytesMax >> 20) + " MiB");
            }
            return content;
        }
    }

    private String decode(ByteBuffer bytes) {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer chars = CharBuffer.allocate(bytes.remaining());
        for (CoderResult result = decoder.decode(bytes, chars, true);
                result.isError();
                result = decoder.decode(bytes, chars, true)) {
            malformed.set(chars.position());
            chars.put('\ufffd');
            bytes.position(bytes.position() + result.length());
        }
        String decoded = chars.flip().toString();
        for (int at = decoded.indexOf(0); at >= 0; at = decoded.indexOf(0, at + 1)) {
            malformed.set(at);
        }
        boolean marked = !decoded.isEmpty() && decoded.charAt(decoded.length() - 1) == END_OF_FILE;
        return marked ? decoded.substring(0, decoded.length() - 1) : decoded;
    }

    /** What messages call the file. */
    public String name() {
        return name;
    }

    /**
     * The whole text without its byte order mark, and with its own line endings.
     *
     * @throws InputException it has bytes that are not text
     */
    public String text() throws InputException {
        requireNoOtherFormat();
        if (!malformed.isEmpty()) {
            for (Line line : lines()) {
                textOf(line);
            }
        }
        return text;
    }

    /** The text with U+FFFD for malformed bytes, for formats that validate what they use. */
    public String lenientText() {
        return text;
    }

    /**
     * The lines, which end with LF, CRLF or CR. A byte order mark that starts a line, as in files
     * that were concatenated, is left out.
     *
     * @throws InputException the file is an archive or a word processor's document
     */
    public List<Line> lines() throws InputException {
        requireNoOtherFormat();
        List<Line> lines = new ArrayList<>();
        int nextMalformed = malformed.nextSetBit(0);
        for (int start = 0; start < text.length(); ) {
            int end = start;
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
                end++;
            }
            while (start < end && text.charAt(start) == BYTE_ORDER_MARK) {
                start++;
            }
            boolean bad = nextMalformed >= 0 && nextMalformed < end;
            if (bad) {
                nextMalformed = malformed.nextSetBit(end);
            }
            lines.add(new Line(lines.size() + 1, text.substring(start, end), bad));
            start = end + lineEndingLength(end);
        }
        return lines;
    }

    /** CR CR LF is what converting CRLF line endings a second time leaves. */
    private int lineEndingLength(int at) {
        if (text.startsWith("\r\r\n", at)) {
            return 3;
        }
        return text.startsWith("\r\n", at) ? 2 : 1;
    }

    /**
     * The text of a line that the caller uses.
     *
     * @throws InputException it has bytes that are not text
     */
    public String textOf(Line line) throws InputException {
        if (line.text().indexOf(0) >= 0) {
            throw problem(
                    line.number(),
                    "it has zero bytes: the file is binary, or mixes UTF-16 with another encoding");
        } else if (line.malformed()) {
            throw problem(
                    line.number(), "it is not " + charset.name() + " text; save the file as UTF-8");
        }
        return line.text();
    }

    /**
     * The only line that is not blank, such as a password. Its spaces are kept.
     *
     * @param what for messages, such as {@code "the password"}; they never quote the file
     */
    public String onlyLine(String what) throws InputException {
        List<Line> filled = lines().stream().filter(line -> !line.text().isBlank()).toList();
        if (filled.size() != 1) {
            throw problem(
                    filled.isEmpty() ? 0 : filled.get(1).number(),
                    "the file must contain exactly one line, " + what);
        }
        return textOf(filled.get(0));
    }

    /** An error at a line; 0 for the whole file. */
    public InputException problem(int line, String problem) {
        return new InputException(name, line, problem);
    }

    private void requireNoOtherFormat() throws InputException {
        if (otherFormat.isPresent()) {
            throw problem(0, "it is " + otherFormat.get());
        }
    }

    /** Whether a character shows as a gap or not at all, like those pasted from a web page. */
    public static boolean isBlank(char c) {
        return Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || c == '\u200b'
                || c == BYTE_ORDER_MARK;
    }

    /** Removes such characters from both ends. */
    public static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }
}
