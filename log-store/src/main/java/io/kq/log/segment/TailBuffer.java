package io.kq.log.segment;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference-counted buffer from the {@link TailMemory} pool, with a copy of consecutive batches
 * of one segment. One appender adds batches, and any thread that holds a reference may read them.
 */
public final class TailBuffer {

    private final TailMemory memory;
    private final ByteBuffer bytes;

    /** The log position of the buffer's first byte. */
    private final LogTail start;

    /**
     * One reference for each user, and one for the pool until it evicts this buffer. At 0 the
     * memory may be reused.
     */
    private final AtomicInteger refCount = new AtomicInteger(1);

    private volatile int size;
    private volatile boolean read;

    TailBuffer(TailMemory memory, ByteBuffer bytes, LogTail start) {
        this.memory = memory;
        this.bytes = bytes;
        this.start = start;
    }

    /** Takes a reference, which needs a {@link #release}. False if the buffer has been freed. */
    private boolean tryRetain() {
        int now = refCount.get();
        while (now > 0 && !refCount.compareAndSet(now, now + 1)) {
            now = refCount.get();
        }
        return now > 0;
    }

    /** Releases one reference. The last one returns the memory to the pool. */
    public void release() {
        if (refCount.decrementAndGet() == 0) {
            memory.recycle(bytes);
        }
    }

    /** Whether any reader has used this buffer. */
    boolean wasRead() {
        return read;
    }

    /**
     * Copies a batch that is about to be written. No reader asks for the batch before the write has
     * succeeded. If the write fails, the next batch takes the same position, here as in the file.
     * Returns false if the batch does not continue this buffer or does not fit, or if the buffer
     * has been freed.
     */
    boolean add(LogTail tail, StampedBatch batch) {
        long end = tail.positionBytes() - start.positionBytes();
        boolean follows =
                tail.segmentBaseOffset() == start.segmentBaseOffset()
                        && end <= size
                        && batch.header().sizeBytes() <= bytes.capacity() - end;
        if (!follows || !tryRetain()) {
            return false;
        }
        int at = (int) end;
        for (ByteBuffer part : batch.parts()) {
            int length = part.remaining();
            bytes.put(at, part, part.position(), length);
            at += length;
        }
        size = at;
        release();
        return true;
    }

    /**
     * Takes a reference for a reader if the buffer contains the whole range. Returns whether it
     * did.
     */
    boolean retainIfContains(long segmentBaseOffset, BatchRange range) {
        boolean contained =
                segmentBaseOffset == start.segmentBaseOffset()
                        && range.position() >= start.positionBytes()
                        && range.endPosition() <= start.positionBytes() + size;
        if (!contained || !tryRetain()) {
            return false;
        }
        read = true;
        return true;
    }

    /**
     * Returns a view of {@code count} bytes from {@code position} in the segment, without copying.
     */
    public ByteBuffer at(long position, int count) {
        return bytes.slice((int) (position - start.positionBytes()), count);
    }
}
