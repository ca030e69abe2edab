package io.kq.log.segment;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whole batches of a segment, next to each other, in memory. One appender adds to them, any thread
 * reads what it holds.
 */
public final class KeptBytes {

    private final TailMemory memory;
    private final ByteBuffer bytes;

    /** Where the log ended when this began. */
    private final LogTail start;

    /** Readers, and the memory until it takes this piece back. At 0 the bytes are another's. */
    private final AtomicInteger holders = new AtomicInteger(1);

    private volatile int size;
    private volatile boolean read;

    KeptBytes(TailMemory memory, ByteBuffer bytes, LogTail start) {
        this.memory = memory;
        this.bytes = bytes;
        this.start = start;
    }

    /** False if the memory has taken the piece back. Else {@link #release} is owed. */
    private boolean hold() {
        int now = holders.get();
        while (now > 0 && !holders.compareAndSet(now, now + 1)) {
            now = holders.get();
        }
        return now > 0;
    }

    /** To be called once by each who holds it. */
    public void release() {
        if (holders.decrementAndGet() == 0) {
            memory.give(bytes);
        }
    }

    /** Whether anybody ever read of it. */
    boolean wasRead() {
        return read;
    }

    /**
     * Adds a batch that is about to be written; nobody asks for it before it is. If the write
     * fails, the next batch comes to the same place, here as in the file. False if it does not fit
     * behind what is here, or the piece was taken back.
     */
    boolean add(LogTail tail, StampedBatch batch) {
        long end = tail.positionBytes() - start.positionBytes();
        boolean follows =
                tail.segmentBaseOffset() == start.segmentBaseOffset()
                        && end <= size
                        && batch.header().sizeBytes() <= bytes.capacity() - end;
        if (!follows || !hold()) {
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

    /** Holds it for a reader if it has all of these batches. */
    boolean holdFor(long segmentBaseOffset, BatchRange range) {
        boolean here =
                segmentBaseOffset == start.segmentBaseOffset()
                        && range.position() >= start.positionBytes()
                        && range.endPosition() <= start.positionBytes() + size;
        if (!here || !hold()) {
            return false;
        }
        read = true;
        return true;
    }

    /** So many from {@code position} in the segment on, where they are. */
    public ByteBuffer at(long position, int count) {
        return bytes.slice((int) (position - start.positionBytes()), count);
    }
}
