package io.kq.log.segment;

import io.kq.log.io.LogBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.record.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the batches of a segment file, and stops at the first invalid header. It parses
 * only headers, unless the caller asks for a CRC check or a marker. Not thread-safe; blocks.
 */
public final class BatchScanner {

    /** The buffer size for reading a few headers. */
    public static final int SHORT_READ_BYTES = 4 << 10;

    /** The buffer size for scanning whole files. */
    public static final int LONG_READ_BYTES = 128 << 10;

    private static final int PAGE_BYTES = 4 << 10;

    private final LogBytes file;
    private final long limit;
    private final ByteBuffer buffer;

    /** Position in the file of the buffer's first byte. */
    private long bufferPosition;

    private long expectedOffset;
    private int lastLeaderEpoch;
    private long position;
    private long endPosition;
    private @Nullable RecordBatchHeader header;
    private @Nullable String problem;

    /**
     * Creates a scanner that is positioned before the batch at {@code position}.
     *
     * @param limit the file position at which the scan ends
     * @param expectedOffset the first batch's base offset, or {@link BatchRules#ANY_OFFSET}
     * @param lastLeaderEpoch the previous batch's epoch, or -1 if unknown
     * @param bufferBytes {@link #SHORT_READ_BYTES} or {@link #LONG_READ_BYTES}. A shorter range
     *     gets a smaller buffer, because a node can have thousands of small partitions.
     */
    public BatchScanner(
            LogBytes file,
            long position,
            long limit,
            long expectedOffset,
            int lastLeaderEpoch,
            int bufferBytes) {
        this(
                file,
                position,
                limit,
                expectedOffset,
                lastLeaderEpoch,
                ByteBuffer.allocate((int) Math.min(bufferBytes, Math.max(0, limit - position)))
                        .limit(0));
    }

    /**
     * Creates a scanner that uses the caller's buffer.
     *
     * @param buffer holds the file's bytes from {@code position} on, up to the buffer's limit
     */
    public BatchScanner(
            LogBytes file,
            long position,
            long limit,
            long expectedOffset,
            int lastLeaderEpoch,
            ByteBuffer buffer) {
        this.file = file;
        this.limit = limit;
        this.expectedOffset = expectedOffset;
        this.lastLeaderEpoch = lastLeaderEpoch;
        this.position = position;
        this.endPosition = position;
        this.buffer = buffer;
        this.bufferPosition = position;
    }

    /**
     * Advances to the next batch.
     *
     * @return false at the limit or at an invalid batch. In the second case {@link #problem} gives
     *     the reason, and {@link #endPosition} is where that batch starts.
     */
    public boolean next() throws IOException {
        if (problem != null || endPosition == limit) {
            return false;
        }
        position = endPosition;
        long left = limit - position;
        if (left < RecordBatchHeader.SIZE_BYTES || !fill(RecordBatchHeader.SIZE_BYTES)) {
            problem = "expected the 61 bytes of a batch's header, found " + Math.max(left, 0);
            return false;
        }
        RecordBatchHeader found = RecordBatchHeader.read(buffer, (int) (position - bufferPosition));
        problem = BatchRules.shapeProblem(found, left);
        if (problem == null) {
            problem = BatchRules.successionProblem(found, expectedOffset, lastLeaderEpoch);
        }
        if (problem != null) {
            return false;
        }
        header = found;
        endPosition = position + found.sizeBytes();
        expectedOffset = found.nextOffset();
        lastLeaderEpoch = found.leaderEpoch();
        return true;
    }

    /** The header of the current batch. */
    public RecordBatchHeader header() {
        if (header == null) {
            throw new IllegalStateException("no batch has been found yet");
        }
        return header;
    }

    /** The file position of the current batch. */
    public long position() {
        return position;
    }

    /** The file position after the current batch. */
    public long endPosition() {
        return endPosition;
    }

    /** The base offset that the next batch must have. */
    public long nextOffset() {
        return expectedOffset;
    }

    /** Why the scan stopped before the limit, or null if it did not. */
    public @Nullable String problem() {
        return problem;
    }

    /** Reads the current batch, and returns whether it matches the CRC in its header. */
    public boolean crcMatches() throws IOException {
        CRC32C crc = new CRC32C();
        long at = position + RecordBatchHeader.ATTRIBUTES_POSITION;
        while (at < endPosition) {
            if (at < bufferPosition || at >= bufferPosition + buffer.limit()) {
                if (!load(at)) {
                    return false;
                }
            }
            int from = (int) (at - bufferPosition);
            int count = (int) Math.min(endPosition - at, buffer.limit() - from);
            crc.update(buffer.slice(from, count));
            at += count;
        }
        return (int) crc.getValue() == header().crc();
    }

    /** Parses the current batch as a transaction marker. Empty if it is not one. */
    public Optional<TransactionMarker> marker() throws IOException {
        int size = header().sizeBytes();
        boolean fits = header().isControl() && size <= buffer.capacity() && fill(size);
        return fits
                ? TransactionMarker.read(buffer.slice((int) (position - bufferPosition), size))
                : Optional.empty();
    }

    private boolean fill(int bytes) throws IOException {
        boolean buffered =
                position >= bufferPosition && position + bytes <= bufferPosition + buffer.limit();
        return buffered || (load(position) && buffer.limit() >= bytes);
    }

    private boolean load(long at) throws IOException {
        buffer.clear();
        buffer.limit((int) (readEnd(at) - at));
        int count = file.read(buffer, at);
        buffer.flip();
        bufferPosition = at;
        return count > 0;
    }

    /**
     * Ends a read at a page boundary if a header still fits before it. Reading into the next page
     * would cost a second disk request, and trigger the kernel's readahead.
     */
    private long readEnd(long at) {
        long full = at + buffer.capacity();
        if (full >= limit) {
            return limit;
        }
        long pageEnd = full - full % PAGE_BYTES;
        return pageEnd - at >= RecordBatchHeader.SIZE_BYTES ? pageEnd : full;
    }
}
