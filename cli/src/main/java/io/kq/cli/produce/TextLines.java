package io.kq.cli.produce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.runtime.text.Encoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a text as editors and shells save it, in UTF-8 and without byte order marks or line
 * endings. Bytes that are not text pass unchanged. One thread.
 */
final class TextLines {

    private static final byte[] MARK = "\ufeff".getBytes(UTF_8);
    private static final byte[] DOS_END_OF_FILE = {0x1a};

    private final LineInput input;
    private final Consumer<String> warnings;

    /** The rest of an input whose lines end with CR alone. */
    private final Queue<byte[]> queued = new ArrayDeque<>();

    private Charset charset = UTF_8;
    private long number;

    /** Whether the first line ended with CRLF. */
    private boolean crlf;

    private boolean mixedReported;

    TextLines(LineInput input, Consumer<String> warnings) {
        this.input = input;
        this.warnings = warnings;
    }

    /**
     * The next line, null at the end.
     *
     * @throws IOException the message is the rest of a sentence about the line
     */
    byte @Nullable [] next() throws IOException {
        if (++number == 1) {
            detectEncoding();
        }
        if (!queued.isEmpty()) {
            return queued.remove();
        }
        byte[] line = input.next();
        if (line == null) {
            return null;
        }
        line = charset.equals(UTF_8) ? withoutMark(line) : converted(line);
        if (input.endedWithinLine() && number > 1 && Arrays.equals(line, DOS_END_OF_FILE)) {
            return null;
        }
        if (input.endedWithinLine() && number == 1 && line.length > 0 && isText(line)) {
            new String(line, ISO_8859_1)
                    .lines()
                    .forEach(part -> queued.add(part.getBytes(ISO_8859_1)));
            return queued.remove();
        }
        return withoutCarriageReturn(line);
    }

    private void detectEncoding() throws IOException {
        byte[] start = input.peek(Encoding.SAMPLE_BYTES);
        Optional<String> other = Encoding.otherFormat(start, start.length);
        if (other.isPresent()) {
            throw new IOException("the input is " + other.get() + ", or send its bytes with --raw");
        }
        Encoding encoding = Encoding.detect(start, start.length);
        input.use(encoding);
        charset = encoding.charset();
        if (!charset.equals(UTF_8)) {
            warnings.accept(
                    "The input is "
                            + charset.name()
                            + " and is converted to UTF-8; --raw keeps its bytes.");
        }
    }

    private byte[] converted(byte[] line) throws IOException {
        try {
            return withoutMark(
                    charset.newDecoder().decode(ByteBuffer.wrap(line)).toString().getBytes(UTF_8));
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "it is not " + charset.name() + " text, as the input's start is", e);
        }
    }

    /** Concatenated files have one each. */
    private static byte[] withoutMark(byte[] line) {
        boolean marked =
                line.length >= MARK.length
                        && Arrays.equals(line, 0, MARK.length, MARK, 0, MARK.length);
        return marked ? Arrays.copyOfRange(line, MARK.length, line.length) : line;
    }

    /** In a binary record among lines that end with LF, a last byte of 13 is data. */
    private byte[] withoutCarriageReturn(byte[] line) {
        int end = line.length;
        while (end > 0 && line[end - 1] == '\r') {
            end--;
        }
        if (end == line.length || !(crlf || isText(line))) {
            return line;
        }
        crlf |= number == 1;
        if (!crlf && !mixedReported) {
            mixedReported = true;
            warnings.accept(
                    "Line "
                            + number
                            + " ends with CRLF and the first with LF. Both are taken as line"
                            + " endings; --raw keeps the CR.");
        }
        return Arrays.copyOf(line, end);
    }

    /** UTF-8 with any separator characters, or another encoding without control characters. */
    private static boolean isText(byte[] line) {
        boolean control = false;
        for (byte b : line) {
            if (b == 0) {
                return false;
            }
            control |= b > 0 && b < ' ' && b != '\t' && b != '\r';
        }
        return !control || isUtf8(line);
    }

    static boolean isUtf8(byte[] line) {
        for (byte b : line) {
            if (b < 0) {
                return Arrays.equals(new String(line, UTF_8).getBytes(UTF_8), line);
            }
        }
        return true;
    }
}
