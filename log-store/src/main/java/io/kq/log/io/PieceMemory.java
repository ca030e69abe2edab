package io.kq.log.io;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Memory outside the heap for a piece of a file, so placed that a disk can write its blocks into
 * it. One owner.
 */
public final class PieceMemory {

    /** What a reader is sent at a time. */
    public static final int BYTES_MAX = 1 << 20;

    /** Disks with larger blocks are not written from by themselves. */
    static final int BLOCK_BYTES_MAX = 64 << 10;

    /** A piece lies as far behind the beginning of a block as it does in its file. */
    private static final int SIZE_BYTES = BYTES_MAX + BLOCK_BYTES_MAX;

    private static final int HUGE_PAGE_BYTES = 2 << 20;

    /** So many fill four huge pages. */
    public static final int TOGETHER_MAX = 4 * HUGE_PAGE_BYTES / SIZE_BYTES;

    private final ByteBuffer blocks;

    private PieceMemory(ByteBuffer blocks) {
        this.blocks = blocks;
    }

    /**
     * Makes some, side by side in memory that the kernel can give as huge pages. A disk is told of
     * each stretch of physical memory by itself: a virtual one filled pages of 4 KiB at a third of
     * the rate, and one piece alone is too small for any other.
     *
     * @param count 1 to {@link #TOGETHER_MAX}
     * @throws OutOfMemoryError at the JVM's bound for memory outside the heap
     */
    public static List<PieceMemory> make(int count) {
        int pages = (count * SIZE_BYTES + HUGE_PAGE_BYTES - 1) / HUGE_PAGE_BYTES;
        ByteBuffer all =
                ByteBuffer.allocateDirect((pages + 1) * HUGE_PAGE_BYTES)
                        .alignedSlice(HUGE_PAGE_BYTES);
        return IntStream.range(0, count)
                .mapToObj(i -> new PieceMemory(all.slice(i * SIZE_BYTES, SIZE_BYTES)))
                .toList();
    }

    /** Room for {@code sizeBytes} that lie at {@code position} in a file. */
    public ByteBuffer room(long position, int sizeBytes) {
        return blocks.slice(placeOf(position), sizeBytes);
    }

    /** Room for the whole blocks that have them. */
    ByteBuffer blocksAround(long position, int sizeBytes, int blockBytes) {
        int place = placeOf(position);
        int start = place / blockBytes * blockBytes;
        int end = (place + sizeBytes + blockBytes - 1) / blockBytes * blockBytes;
        return blocks.slice(start, end - start);
    }

    private static int placeOf(long position) {
        return (int) (position % BLOCK_BYTES_MAX);
    }
}
