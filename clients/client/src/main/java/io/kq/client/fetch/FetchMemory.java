package io.kq.client.fetch;

import java.nio.ByteBuffer;

/**
 * Memory on the heap for the data that a consumer is reading: the same again and again, so that it
 * is still in the processor's caches. One thread at a time.
 */
public final class FetchMemory {

    private static final int ROUNDED_TO_BYTES = 64 << 10;

    private ByteBuffer memory = ByteBuffer.allocate(0);

    /** Room for so many bytes; what was given before is overwritten. */
    public ByteBuffer room(int sizeBytes) {
        if (memory.capacity() < sizeBytes) {
            long rounded = ((long) sizeBytes + ROUNDED_TO_BYTES - 1) & -ROUNDED_TO_BYTES;
            memory = ByteBuffer.allocate((int) Math.min(Integer.MAX_VALUE - 8L, rounded));
        }
        return memory.clear().limit(sizeBytes);
    }
}
