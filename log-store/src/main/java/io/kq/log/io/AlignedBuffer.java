package io.kq.log.io;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A direct buffer for one read from a segment, aligned for direct I/O. It has one owner at a time.
 */
public final class AlignedBuffer {

    /** The size of the largest read, which is what a consumer is sent at a time. */
    public static final int BYTES_MAX = 1 << 20;

    /** Direct I/O is not used on a file system with larger blocks. */
    static final int BLOCK_BYTES_MAX = 64 << 10;

    /**
     * One extra block lets the data start at the same offset within a block as it does in the file.
     */
    private static final int SIZE_BYTES = BYTES_MAX + BLOCK_BYTES_MAX;

    private static final int HUGE_PAGE_BYTES = 2 << 20;

    /** The most buffers that are allocated together: as many as fit into four huge pages. */
    public static final int TOGETHER_MAX = 4 * HUGE_PAGE_BYTES / SIZE_BYTES;

    private final ByteBuffer blocks;

    private AlignedBuffer(ByteBuffer blocks) {
        this.blocks = blocks;
    }

    /**
     * Allocates adjacent buffers in memory that the kernel can back with huge pages. That speeds up
     * direct reads, because a disk request lists each physically contiguous range separately: on a
     * virtual disk, reads into 4 KiB pages reached only a third of the throughput. One buffer alone
     * is too small for a huge page.
     *
     * @param count 1 to {@link #TOGETHER_MAX}
     * @throws OutOfMemoryError at the JVM's direct memory limit
     */
    public static List<AlignedBuffer> make(int count) {
        int pages = (count * SIZE_BYTES + HUGE_PAGE_BYTES - 1) / HUGE_PAGE_BYTES;
        ByteBuffer all =
                ByteBuffer.allocateDirect((pages + 1) * HUGE_PAGE_BYTES)
                        .alignedSlice(HUGE_PAGE_BYTES);
        return IntStream.range(0, count)
                .mapToObj(i -> new AlignedBuffer(all.slice(i * SIZE_BYTES, SIZE_BYTES)))
                .toList();
    }

    /** Returns the part of the buffer for {@code sizeBytes} at {@code position} in a file. */
    public ByteBuffer room(long position, int sizeBytes) {
        return blocks.slice(offsetInBuffer(position), sizeBytes);
    }

    /** As {@link #room}, extended to block boundaries at both ends. */
    ByteBuffer blocksAround(long position, int sizeBytes, int blockBytes) {
        int dataStart = offsetInBuffer(position);
        int start = dataStart / blockBytes * blockBytes;
        int end = (dataStart + sizeBytes + blockBytes - 1) / blockBytes * blockBytes;
        return blocks.slice(start, end - start);
    }

    private static int offsetInBuffer(long position) {
        return (int) (position % BLOCK_BYTES_MAX);
    }
}
