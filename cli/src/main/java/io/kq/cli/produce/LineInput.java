package io.kq.cli.produce;

import io.kq.runtime.text.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes at its line feeds and changes nothing else: a record that came out of a
 * pipe goes in again as the same bytes. The last line needs no line feed. One thread.
 */
final class LineInput {

    /** Longer than any record may be; a longer line is a file that has no lines. */
    static final int LINE_BYTES_MAX = 64 << 20;

    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;

    /** In the encoding of the input. A line is a whole number of units of this length. */
    private byte[] lineFeed = {'\n'};

    private byte[] buffer = new byte[BUFFER_BYTES];

    /** Start of what is not given out yet. Invariant: {@code start <= scanned <= end}. */
    private int start;

    /** Below it there is no line feed from {@link #start} on. */
    private int scanned;

    private int end;
    private boolean exhausted;
    private boolean endedWithinLine;

    LineInput(InputStream in) {
        this.in = in;
    }

    /**
     * The first bytes: {@code count} of them, or fewer if a line is complete, so that it never
     * blocks for longer than {@link #next}.
     */
    byte[] peek(int count) throws IOException {
        for (int at = 0; at < count && (at < end || !exhausted); ) {
            if (at == end) {
                fill();
            } else if (buffer[at++] == '\n') {
                break;
            }
        }
        return Arrays.copyOf(buffer, Math.min(end, count));
    }

    /**
     * Before the first line: skips the byte order mark, and looks for this encoding's line feed.
     */
    void use(Encoding encoding) {
        start = encoding.markBytes();
        scanned = start;
        lineFeed = "\n".getBytes(encoding.charset());
    }

    /** False if the input is known to have been read to its end. */
    boolean mayHaveMore() {
        return start < end || !exhausted;
    }

    /** Whether the input ended with the line that was returned last, without a line feed. */
    boolean endedWithinLine() {
        return endedWithinLine;
    }

    /**
     * The next line without its line feed, null at the end. Blocks until there is one.
     *
     * @throws LineTooLongException it has more than {@link #LINE_BYTES_MAX} bytes
     */
    byte @Nullable [] next() throws IOException {
        while (true) {
            int width = lineFeed.length;
            for (; scanned + width <= end; scanned += width) {
                if (buffer[scanned] == lineFeed[0]
                        && Arrays.equals(buffer, scanned, scanned + width, lineFeed, 0, width)) {
                    return take(scanned, scanned + width);
                }
            }
            if (exhausted) {
                endedWithinLine = start < end;
                return endedWithinLine ? take(end, end) : null;
            }
            fill();
        }
    }

    private byte[] take(int lineEnd, int next) {
        byte[] line = Arrays.copyOfRange(buffer, start, lineEnd);
        start = next;
        scanned = next;
        return line;
    }

    private void fill() throws IOException {
        if (end - start > LINE_BYTES_MAX) {
            throw new LineTooLongException();
        }
        if (start > 0) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            scanned -= start;
            end -= start;
            start = 0;
        }
        if (end == buffer.length) {
            // Doubling once more, only to see that a line is too long, would exhaust the heap.
            int doubled = buffer.length * 2;
            int length = doubled < LINE_BYTES_MAX ? doubled : LINE_BYTES_MAX + BUFFER_BYTES;
            buffer = Arrays.copyOf(buffer, length);
        }
        int count = in.read(buffer, end, buffer.length - end);
        if (count < 0) {
            exhausted = true;
        } else {
            end += count;
        }
    }

    /** The input has no lines. */
    static final class LineTooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        LineTooLongException() {
            super(
                    "it is longer than "
                            + (LINE_BYTES_MAX >> 20)
                            + " MiB; a record can have at most 50 MiB");
        }
    }
}
