package io.kq.log.slice;

import io.kq.log.segment.BatchRange;
import io.kq.log.segment.LogTail;
import io.kq.log.segment.RecentBytes;
import io.kq.log.segment.Segment;
import io.kq.log.segment.TailBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A slice of recently appended batches, which is served from the log's {@link RecentBytes} cache
 * without file I/O. It holds a reference to the buffer until it is closed.
 */
public final class TailBufferSlice implements LogSlice {

    private final BatchRange range;
    private final TailBuffer bytes;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Takes over one reference to {@code bytes}. */
    private TailBufferSlice(BatchRange range, TailBuffer bytes) {
        this.range = range;
        this.bytes = bytes;
    }

    /**
     * Returns a slice of {@code range} if it is cached, or null if it has to be read from the file.
     *
     * @param tail the end of the log; it may be slightly stale
     */
    public static @Nullable TailBufferSlice find(
            RecentBytes recent, LogTail tail, Segment segment, @Nullable BatchRange range) {
        if (range == null || range.sizeBytes() == 0) {
            return null;
        }
        TailBuffer kept = recent.find(tail, segment.baseOffset(), range);
        return kept == null ? null : new TailBufferSlice(range, kept);
    }

    @Override
    public int sizeBytes() {
        return range.sizeBytes();
    }

    @Override
    public long baseOffset() {
        return range.baseOffset();
    }

    @Override
    public long nextOffset() {
        return range.nextOffset();
    }

    @Override
    public boolean isHot() {
        return true;
    }

    @Override
    public void read(int position, ByteBuffer target) throws IOException {
        target.put(inPlace(position, target.remaining()));
    }

    /** Does nothing: the batches were verified on append, and have stayed in memory since. */
    @Override
    public void verify() {}

    @Override
    public ByteBuffer inPlace(int position, int count) throws IOException {
        requireOpen();
        range.requireWithin(position, count);
        return bytes.at(range.position() + position, count);
    }

    private void requireOpen() throws IOException {
        if (closed.get()) {
            throw new IOException("the slice from offset " + range.baseOffset() + " is closed");
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            bytes.release();
        }
    }
}
