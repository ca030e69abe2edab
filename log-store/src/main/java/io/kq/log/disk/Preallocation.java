package io.kq.log.disk;

import io.kq.log.io.BlockAllocator;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Gives growing segments their blocks a step ahead, which spares the file system its accounts of
 * each single block that is written (ADR 32). Steps follow from a segment's size alone, so that
 * nothing has to be remembered over a cut or a restart. Any thread.
 */
public final class Preallocation {

    private static final long STEP_BYTES_MIN = 1 << 20;
    private static final long STEP_BYTES_MAX = 8 << 20;

    /** A sync that has to find blocks first takes a fifth longer, however small the segment. */
    private static final long SYNCED_STEP_BYTES_MIN = 32 << 10;

    /** A step is at most this part of the segment: so much may never be used. */
    private static final int SHARE_PER_STEP = 8;

    /** The last of a disk's room is left to whichever partition has records for it. */
    private static final long ROOM_BYTES_MIN = 1L << 30;

    private final Supplier<Optional<BlockAllocator>> find;
    private final LongPredicate hasRoom;
    private final Executor background;
    private final AtomicBoolean wanted = new AtomicBoolean();
    private volatile Optional<BlockAllocator> allocator = Optional.empty();

    /**
     * For one directory.
     *
     * @param find run once, on {@code background}, when the first segment is large enough
     * @param hasRoom whether so many bytes are free outside of the reserve
     */
    public Preallocation(
            Supplier<Optional<BlockAllocator>> find, LongPredicate hasRoom, Executor background) {
        this.find = find;
        this.hasRoom = hasRoom;
        this.background = background;
    }

    /**
     * A batch is about to be written at {@code position}. Blocks as that write may.
     *
     * @param segmentBytes the size at which the next segment begins
     * @param synced whether somebody waits for a sync of each append
     */
    public void beforeAppend(
            Path segment, long position, int batchBytes, long segmentBytes, boolean synced) {
        long end = position + batchBytes;
        long step = Math.min(STEP_BYTES_MAX, Long.highestOneBit(end) / SHARE_PER_STEP);
        long least = synced ? SYNCED_STEP_BYTES_MIN : STEP_BYTES_MIN;
        if (step < least || position / step == end / step || end >= segmentBytes) {
            return;
        }
        if (wanted.compareAndSet(false, true)) {
            background.execute(() -> allocator = find.get());
        }
        Optional<BlockAllocator> found = allocator;
        if (found.isPresent() && hasRoom.test(ROOM_BYTES_MIN)) {
            long until = Math.min(segmentBytes, (end / step + 1) * step);
            found.get().allocate(segment, position, until - position);
        }
    }
}
