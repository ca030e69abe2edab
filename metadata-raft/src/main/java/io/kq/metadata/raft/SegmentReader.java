package io.kq.metadata.raft;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the intact entries of a Ratis segment file and reports where they end and what follows
 * them, which Ratis' own reader does not. A segment is a header, then entries: length (varint),
 * bytes, CRC32C of both. Zeros fill the preallocated rest. Not thread-safe; reads block.
 */
final class SegmentReader implements Closeable {

    static final byte[] HEADER = {'R', 'a', 'f', 't', 'L', 'o', 'g', '1'};

    private static final int LENGTH_BYTES_MAX = 5;
    private static final int BUFFER_BYTES = 1 << 16;

    /** What follows the last intact entry. */
    enum Tail {
        /** Nothing, or only zeros. */
        CLEAN,
        /** An entry whose checksum, and all after it, is zeros or past the end of the file. */
        UNFINISHED,
        /** Anything else. */
        BROKEN
    }

    private final DataInputStream in;

    /** The end of the header or of the last intact entry. */
    private long position;

    /** The end of what was read as the frame after {@link #position}. */
    private long frameEnd;

    private long entries;
    private @Nullable Tail tail;

    SegmentReader(Path segment) throws IOException {
        this.in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(segment), BUFFER_BYTES));
    }

    /** Returns the next entry, or null if no intact one follows. {@link #tail} then says why. */
    byte @Nullable [] next() throws IOException {
        if (tail == null && position == 0) {
            readHeader();
        }
        if (tail != null) {
            return null;
        }
        try {
            return readFrame();
        } catch (EOFException e) {
            tail = Tail.UNFINISHED;
            return null;
        }
    }

    /** Skips the remaining intact entries, and returns what follows them. */
    Tail tail() throws IOException {
        while (tail == null) {
            byte[] _ = next();
        }
        return tail;
    }

    long position() {
        return position;
    }

    long frameEnd() {
        return frameEnd;
    }

    /** How many intact entries were read. */
    long entries() {
        return entries;
    }

    private void readHeader() throws IOException {
        byte[] header = in.readNBytes(HEADER.length);
        int differsAt = Arrays.mismatch(header, HEADER);
        if (differsAt < 0) {
            position = HEADER.length;
        } else {
            // Ratis may have been stopped while it created the file.
            boolean blank = isZeros(header, differsAt, header.length) && restIsZeros();
            tail = blank ? Tail.CLEAN : Tail.BROKEN;
        }
    }

    private byte @Nullable [] readFrame() throws IOException {
        int next = in.read();
        frameEnd = position + 1;
        if (next <= 0) {
            tail = restIsZeros() ? Tail.CLEAN : Tail.BROKEN;
            return null;
        }
        CRC32C crc = new CRC32C();
        crc.update(next);
        long length = next & 0x7f;
        for (int read = 1; (next & 0x80) != 0 && read < LENGTH_BYTES_MAX; read++) {
            next = in.readUnsignedByte();
            frameEnd++;
            crc.update(next);
            length |= (long) (next & 0x7f) << (7 * read);
        }
        if (length > RaftSettings.ENTRY_MAX.getSize()) {
            tail = Tail.BROKEN;
            return null;
        }
        byte[] entry = new byte[(int) length];
        in.readFully(entry);
        crc.update(entry);
        int stored = in.readInt();
        frameEnd += length + Integer.BYTES;
        if (stored != (int) crc.getValue()) {
            tail = stored == 0 && restIsZeros() ? Tail.UNFINISHED : Tail.BROKEN;
            return null;
        }
        position = frameEnd;
        entries++;
        return entry;
    }

    private boolean restIsZeros() throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            if (!isZeros(buffer, 0, n)) {
                return false;
            }
        }
        return true;
    }

    static boolean isZeros(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
