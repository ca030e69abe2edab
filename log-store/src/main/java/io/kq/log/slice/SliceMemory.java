package io.kq.log.slice;

import io.kq.log.io.AlignedBuffer;
import io.kq.log.io.DirectReads;
import io.kq.log.io.LogFile;
import io.kq.log.io.SegmentFile;
import io.kq.log.segment.TailMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A bounded pool of direct buffers for slices that are read from disk. A slice that was read for
 * verification is sent from its buffer, and not read again. Buffers are allocated on demand and
 * then reused. Thread-safe.
 */
public final class SliceMemory {

    private final DirectReads disk;
    private final boolean checksCachedSends;

    /** Used last in, first out, because the latest buffer may still be in the CPU caches. */
    private final LinkedBlockingDeque<AlignedBuffer> free;

    private final ReentrantLock allocationLock = new ReentrantLock();

    /** How many more buffers may be allocated. Guarded by {@link #allocationLock}. */
    private int unallocatedCount;

    private final TailMemory tail;

    /**
     * Creates a pool, without allocating yet.
     *
     * @param bytesMax the total capacity of the buffers; below 1 MiB there are none. Alignment adds
     *     up to two thirds, and the {@link TailMemory} gets the same capacity again.
     * @param disk performs the reads
     */
    public SliceMemory(long bytesMax, DirectReads disk) {
        this(bytesMax, disk, true);
    }

    /**
     * Creates a pool. Unless {@code checksCachedSends}, {@link LogSlice#verifyInFile} skips bytes
     * that are in the page cache.
     */
    public SliceMemory(long bytesMax, DirectReads disk, boolean checksCachedSends) {
        this.checksCachedSends = checksCachedSends;
        this.disk = disk;
        int count = (int) Math.min(Integer.MAX_VALUE, bytesMax / AlignedBuffer.BYTES_MAX);
        this.free = new LinkedBlockingDeque<>(Math.max(1, count));
        this.unallocatedCount = count;
        this.tail = new TailMemory(bytesMax);
    }

    boolean checksCachedSends() {
        return checksCachedSends;
    }

    /** The pool in which logs cache their newest bytes. */
    public TailMemory tail() {
        return tail;
    }

    boolean isReadThroughCache(SegmentFile file, long position) {
        return disk.isReadThroughCache(file, position);
    }

    /**
     * Reads a range that is probably not in the page cache, with direct I/O where {@link
     * DirectReads#read} finds that worthwhile.
     */
    ByteBuffer read(
            SegmentFile file, LogFile open, AlignedBuffer memory, long position, int sizeBytes)
            throws IOException {
        return disk.read(file, open, memory, position, sizeBytes);
    }

    /** Takes a buffer from the pool. Returns null if the size is too large or none is available. */
    @Nullable AlignedBuffer take(int sizeBytes) {
        if (sizeBytes > AlignedBuffer.BYTES_MAX) {
            return null;
        }
        AlignedBuffer pooled = free.pollFirst();
        return pooled != null ? pooled : allocateMore();
    }

    /**
     * Allocates more buffers. It does not wait for another thread's allocation, because the caller
     * may be an event loop.
     */
    private @Nullable AlignedBuffer allocateMore() {
        if (!allocationLock.tryLock()) {
            return null;
        }
        try {
            AlignedBuffer pooled = free.pollFirst();
            if (pooled != null || unallocatedCount == 0) {
                return pooled;
            }
            List<AlignedBuffer> allocated =
                    AlignedBuffer.make(Math.min(unallocatedCount, AlignedBuffer.TOGETHER_MAX));
            unallocatedCount -= allocated.size();
            free.addAll(allocated.subList(1, allocated.size()));
            return allocated.get(0);
        } catch (OutOfMemoryError e) {
            unallocatedCount--; // A failed allocation is slow, so the attempts are limited.
            return null; // Direct memory is exhausted. Callers fall back to copying.
        } finally {
            allocationLock.unlock();
        }
    }

    void give(AlignedBuffer memory) {
        boolean _ = free.offerFirst(memory);
    }
}
