package io.kq.log.slice;

import io.kq.log.io.FileRange;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Splits a slice into smaller slices of whole batches, so that one read can be sent in several
 * messages. The source stays open until this object and all its pieces are closed. It has one
 * owner, and the caller of {@link #next} owns each piece.
 */
public final class SlicePieces implements AutoCloseable {

    private final LogSlice source;
    private final ByteBuffer header = ByteBuffer.allocate(RecordBatchHeader.SIZE_BYTES);

    /** The reference count of the source: one for this object, and one for each open piece. */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private int position;
    private boolean closed;

    /** Takes ownership of {@code source}. */
    public SlicePieces(LogSlice source) {
        this.source = source;
    }

    public boolean hasNext() {
        return position < source.sizeBytes();
    }

    /** Returns the next batches: at most {@code bytesMax} bytes, but at least one batch. */
    public LogSlice next(int bytesMax) throws IOException {
        int start = position;
        RecordBatchHeader first = headerAt(start);
        RecordBatchHeader last = first;
        int end = start + first.sizeBytes();
        while (end < source.sizeBytes()) {
            RecordBatchHeader more = headerAt(end);
            if (end - start + more.sizeBytes() > bytesMax) {
                break;
            }
            last = more;
            end += more.sizeBytes();
        }
        position = end;
        refCount.incrementAndGet();
        return new Piece(start, end - start, first.baseOffset(), last.nextOffset());
    }

    private RecordBatchHeader headerAt(int batch) throws IOException {
        source.read(batch, header.clear());
        return RecordBatchHeader.read(header, 0);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            release();
        }
    }

    private void release() {
        if (refCount.decrementAndGet() == 0) {
            source.close();
        }
    }

    private final class Piece implements LogSlice {

        private final int start;
        private final int sizeBytes;
        private final long baseOffset;
        private final long nextOffset;
        private final AtomicInteger open = new AtomicInteger(1);

        Piece(int start, int sizeBytes, long baseOffset, long nextOffset) {
            this.start = start;
            this.sizeBytes = sizeBytes;
            this.baseOffset = baseOffset;
            this.nextOffset = nextOffset;
        }

        @Override
        public int sizeBytes() {
            return sizeBytes;
        }

        @Override
        public long baseOffset() {
            return baseOffset;
        }

        @Override
        public long nextOffset() {
            return nextOffset;
        }

        @Override
        public boolean isHot() {
            return source.isHot();
        }

        @Override
        public void read(int from, ByteBuffer target) throws IOException {
            if (from < 0 || target.remaining() > sizeBytes - from) {
                throw new IllegalArgumentException(
                        target.remaining() + " bytes from " + from + " of " + sizeBytes);
            }
            source.read(start + from, target);
        }

        /** Does nothing, because the source was verified as a whole. */
        @Override
        public void verify() {}

        @Override
        public @Nullable ByteBuffer inPlace(int from, int count) throws IOException {
            return source.inPlace(start + from, count);
        }

        @Override
        public @Nullable FileRange inFile(int from, int count) throws IOException {
            return source.inFile(start + from, count);
        }

        @Override
        public void close() {
            if (open.compareAndSet(1, 0)) {
                release();
            }
        }
    }
}
