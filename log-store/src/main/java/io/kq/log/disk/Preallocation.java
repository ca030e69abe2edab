package io.kq.log.disk;

import io.kq.log.io.BlockAllocator;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Gives the segments of one directory blocks before they are written, as far as its disk can spare
 * them. When, and how many, is up to each log's {@link BlocksAhead}. Any thread.
 */
public final class Preallocation {

    /** So many segments may have made a leap at a time. */
    static final int LEAPS_MAX = 16;

    /** The last of a disk's room is left to whichever partition has records for it. */
    private static final long ROOM_BYTES_MIN = 1L << 30;

    private static final long LEAP_ROOM_BYTES_MIN = LEAPS_MAX * BlocksAhead.LEAP_BYTES;

    private final Supplier<Optional<BlockAllocator>> find;
    private final LongPredicate hasRoom;
    private final EventLoop background;
    private final Clock clock;
    private final Semaphore leaps = new Semaphore(LEAPS_MAX);
    private final AtomicBoolean wanted = new AtomicBoolean();
    private volatile Optional<BlockAllocator> allocator = Optional.empty();

    /** Guarded by this. */
    private boolean sought;

    /**
     * For one directory.
     *
     * @param find blocks; run once, when the first segment is large enough, and by no append
     * @param hasRoom whether so many bytes are free outside of the reserve
     */
    public Preallocation(
            Supplier<Optional<BlockAllocator>> find,
            LongPredicate hasRoom,
            EventLoop background,
            Clock clock) {
        this.find = find;
        this.hasRoom = hasRoom;
        this.background = background;
        this.clock = clock;
    }

    /** For one log, whose segments change their sizes under {@code appends} only. */
    public BlocksAhead forLog(Lock appends) {
        return new BlocksAhead(this, appends, background, clock);
    }

    /** Whether blocks can be had. The first call has that found out, and does not wait for it. */
    boolean isReady() {
        // There is never room while preallocation is off, and then its library must not be loaded.
        if (!wanted.get() && hasRoom.test(1) && wanted.compareAndSet(false, true)) {
            background.submit(this::findOnce);
        }
        return allocator.isPresent();
    }

    /** Whether a leap can be afforded; then {@link #endLeap} is owed. */
    boolean beginLeap() {
        return hasRoom.test(LEAP_ROOM_BYTES_MIN) && leaps.tryAcquire();
    }

    boolean needsBlocksBack() {
        return !hasRoom.test(LEAP_ROOM_BYTES_MIN / 2);
    }

    void endLeap() {
        leaps.release();
    }

    void allocate(Path segment, long position, long endPosition) {
        if (hasRoom.test(ROOM_BYTES_MIN)) {
            allocator.ifPresent(found -> found.allocate(segment, position, endPosition - position));
        }
    }

    void trim(Path segment) {
        findOnce();
        allocator.ifPresent(found -> found.trim(segment));
    }

    private synchronized void findOnce() {
        if (!sought) {
            sought = true;
            allocator = find.get();
        }
    }
}
