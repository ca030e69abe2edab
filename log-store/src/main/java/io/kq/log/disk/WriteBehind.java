package io.kq.log.disk;

import io.kq.log.io.Writeback;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Syncs logs in small pieces while the disk has time for it, so that the periodic round finds
 * little: half a minute of writes at once holds up appends (ADR 33; RocksDB's {@code
 * bytes_per_sync} has the same end). It promises nothing: while any log outruns it there are bursts
 * anyway, and all are left to the round. Any thread.
 *
 * <p>Hundreds of logs with less than a piece each still add up to a burst when the kernel writes
 * them, and a Raft log's sync waits behind it. So a log is also written back between its syncs.
 */
public final class WriteBehind {
    static final long WRITEBACK_BYTES = 128 << 10;
    static final long PIECE_BYTES_MIN = 512 << 10;
    static final long PIECE_BYTES_MAX = 8 << 20;

    /** After a sync the disk is left to others for so many times as long. */
    private static final int RESTS_PER_SYNC = 3;

    /** The rest shrinks as pieces grow, to none at this size: the syncs are falling behind. */
    static final long PIECE_BYTES_WITHOUT_REST = 2 << 20;

    private static final Duration REST_WHEN_OUTRUN = Duration.ofSeconds(1);

    private final Supplier<Optional<Writeback>> find;
    private final EventLoop background;
    private final Clock clock;

    /** The first one is being synced, or rested after. Guarded by this. */
    private final Queue<Backlog> line = new ArrayDeque<>();

    /** A log has grown beyond a piece since the last look. */
    private final AtomicBoolean outrun = new AtomicBoolean();

    /** Only used on the background loop. */
    private Optional<Writeback> writeback = Optional.empty();

    private boolean sought;

    /**
     * For one directory; syncs run on {@code background}.
     *
     * @param find blocks; run once, when the first log is served
     */
    public WriteBehind(Supplier<Optional<Writeback>> find, EventLoop background, Clock clock) {
        this.find = find;
        this.background = background;
        this.clock = clock;
    }

    /** For one log. Both of its actions block, and deal with their own failures. */
    public Backlog backlog(Consumer<Writeback> write, Runnable sync) {
        return new Backlog(write, sync);
    }

    /** What one log has that is not on the disk. */
    public final class Backlog {
        private final Consumer<Writeback> write;
        private final Runnable sync;
        private final AtomicBoolean inLine = new AtomicBoolean();
        private volatile long bytes;

        /** The part of {@link #bytes} that has been written back. */
        private volatile long writtenBytes;

        private Backlog(Consumer<Writeback> write, Runnable sync) {
            this.write = write;
            this.sync = sync;
        }

        /** So much it is now. Never blocks. */
        public void set(long unsyncedBytes) {
            bytes = unsyncedBytes;
            if (unsyncedBytes < writtenBytes) {
                writtenBytes = 0;
            }
            if (unsyncedBytes > PIECE_BYTES_MAX) {
                outrun.set(true);
            } else if ((isPiece() || needsWriteback()) && inLine.compareAndSet(false, true)) {
                add(this);
            }
        }

        private boolean isPiece() {
            long now = bytes;
            return now >= PIECE_BYTES_MIN && now <= PIECE_BYTES_MAX;
        }

        private boolean needsWriteback() {
            long now = bytes;
            return now < PIECE_BYTES_MIN && now - writtenBytes >= WRITEBACK_BYTES;
        }
    }

    private synchronized void add(Backlog backlog) {
        line.add(backlog);
        if (line.size() == 1) {
            background.submit(() -> serve(backlog));
        }
    }

    private void serve(Backlog first) {
        if (outrun.getAndSet(false)) {
            background.schedule(REST_WHEN_OUTRUN, () -> serve(first));
            return;
        }
        if (!sought) {
            sought = true;
            writeback = find.get();
        }
        long begunNanos = clock.nanoTime();
        long pieceBytes = first.bytes;
        if (first.isPiece()) {
            first.sync.run();
        } else if (first.needsWriteback()) {
            first.writtenBytes = pieceBytes;
            writeback.ifPresent(first.write);
        }
        first.inLine.set(false);
        background.schedule(rest(clock.nanoTime() - begunNanos, pieceBytes), this::next);
    }

    private static Duration rest(long syncNanos, long pieceBytes) {
        long range = PIECE_BYTES_WITHOUT_REST - PIECE_BYTES_MIN;
        long headroom = Math.max(0, Math.min(range, PIECE_BYTES_WITHOUT_REST - pieceBytes));
        return Duration.ofNanos(Math.round((double) RESTS_PER_SYNC * syncNanos * headroom / range));
    }

    private synchronized void next() {
        line.remove();
        Backlog first = line.peek();
        if (first != null) {
            background.submit(() -> serve(first));
        }
    }
}
