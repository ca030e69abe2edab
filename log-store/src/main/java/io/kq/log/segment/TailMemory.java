package io.kq.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool of direct buffers in which the logs of a data directory cache their newest bytes.
 * Buffers are allocated on demand and then reused. When none is free, the oldest is evicted from
 * its log. Thread-safe.
 */
public final class TailMemory {

    static final int BUFFER_BYTES = 1 << 20;

    private int buffersMax;
    private final Deque<ByteBuffer> free = new ArrayDeque<>();
    private final Deque<TailBuffer> inUse = new ArrayDeque<>();
    private int allocatedCount;

    /** Creates a pool, without allocating yet. */
    public TailMemory(long bytesMax) {
        this.buffersMax = (int) Math.min(Integer.MAX_VALUE, bytesMax / BUFFER_BYTES);
    }

    /**
     * Returns an empty buffer for the batches from {@code tail} on, or null if none can be freed.
     */
    synchronized @Nullable TailBuffer begin(LogTail tail) {
        if (free.isEmpty() && allocatedCount < buffersMax) {
            allocateBuffer();
        }
        if (free.isEmpty() && !inUse.isEmpty()) {
            inUse.remove().release();
        }
        ByteBuffer bytes = free.poll();
        if (bytes == null) {
            return null;
        }
        TailBuffer buffer = new TailBuffer(this, bytes, tail);
        inUse.add(buffer);
        return buffer;
    }

    private void allocateBuffer() {
        try {
            free.add(ByteBuffer.allocateDirect(BUFFER_BYTES));
            allocatedCount++;
        } catch (OutOfMemoryError e) {
            buffersMax = allocatedCount; // The JVM's direct memory limit is reached.
        }
    }

    /** Drops the pool's reference to a buffer that its log no longer needs. Readers keep theirs. */
    synchronized void end(@Nullable TailBuffer buffer) {
        if (buffer != null && inUse.remove(buffer)) {
            buffer.release();
        }
    }

    /**
     * Takes back a buffer's memory once its last reference is released. It is reused first, because
     * it may still be in the CPU caches.
     */
    synchronized void recycle(ByteBuffer bytes) {
        free.addFirst(bytes);
    }
}
