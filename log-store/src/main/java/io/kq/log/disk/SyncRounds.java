package io.kq.log.disk;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The periodic syncs of one directory. A log is due one interval after it was added. A round starts
 * early enough to space its syncs out: hundreds in a row would exhaust a volume's IOPS for seconds,
 * and Raft's syncs would wait behind them. Any thread.
 */
public final class SyncRounds {

    /** Between two syncs, unless the round would then take more than half of the interval. */
    static final Duration SPACING = Duration.ofMillis(50);

    private record Entry(Runnable sync, long dueNanos) {}

    private final EventLoop background;
    private final Clock clock;
    private final Duration interval;
    private final long unsyncedBytesMax;
    private final Runnable afterRound;

    /** For the next round. Guarded by this. */
    private final List<Entry> added = new ArrayList<>();

    /** All bytes that the directory has taken in. */
    private volatile long takenBytes;

    /** The same at the start of the last round that has ended. */
    private volatile long syncedBytes;

    private final AtomicBoolean isHurrying = new AtomicBoolean();

    // The rest belongs to the background loop.
    private final Queue<Entry> remaining = new ArrayDeque<>();
    private long takenBytesAtStart;
    private EventLoop.Cancellable nextRound = () -> {};
    private EventLoop.Cancellable nextSync = () -> {};

    /** The syncs and {@code afterRound} run on {@code background}. */
    public SyncRounds(
            EventLoop background,
            Clock clock,
            Duration interval,
            long unsyncedBytesMax,
            Runnable afterRound) {
        this.background = background;
        this.clock = clock;
        this.interval = interval;
        this.unsyncedBytesMax = unsyncedBytesMax;
        this.afterRound = afterRound;
    }

    /** Has the next round run {@code sync}, which blocks and handles its own failures. */
    public void add(Runnable sync) {
        synchronized (this) {
            added.add(new Entry(sync, clock.nanoTime() + interval.toNanos()));
            if (added.size() > 1) {
                return;
            }
        }
        background.schedule(interval.dividedBy(2), this::plan);
    }

    /**
     * The directory has taken in so many bytes by now. If too many are unsynced, a round runs at
     * once and without pauses: a start after a crash would have to read them all.
     */
    public void taken(long bytes) {
        takenBytes = bytes;
        if (bytes - syncedBytes > unsyncedBytesMax && isHurrying.compareAndSet(false, true)) {
            background.submit(this::hurry);
        }
    }

    private void hurry() {
        start(clock.nanoTime(), 0);
        isHurrying.set(false);
    }

    /** Finds the latest start at which no log is late. One that is added later is due later. */
    private void plan() {
        List<Entry> entries;
        synchronized (this) {
            entries = List.copyOf(added);
        }
        if (entries.isEmpty()) {
            return;
        }
        long now = clock.nanoTime();
        long spacingNanos = spacingNanos(entries.size());
        long delayNanos = Long.MAX_VALUE;
        for (int i = 0; i < entries.size(); i++) {
            delayNanos = Math.min(delayNanos, entries.get(i).dueNanos() - i * spacingNanos - now);
        }
        long startNanos = now + delayNanos;
        nextRound.cancel();
        nextRound =
                background.schedule(
                        Duration.ofNanos(Math.max(0, delayNanos)),
                        () -> start(startNanos, spacingNanos));
    }

    private long spacingNanos(int count) {
        return Math.min(SPACING.toNanos(), interval.toNanos() / 2 / Math.max(1, count));
    }

    private void start(long startNanos, long spacingNanosMax) {
        nextRound.cancel();
        nextSync.cancel();
        takenBytesAtStart = takenBytes;
        synchronized (this) {
            remaining.addAll(added);
            added.clear();
        }
        syncFrom(startNanos, Math.min(spacingNanosMax, spacingNanos(remaining.size())));
    }

    /** Each sync has its time, so a round that has fallen behind does not pause. */
    private void syncFrom(long firstNanos, long spacingNanos) {
        for (long at = firstNanos; !remaining.isEmpty(); at += spacingNanos) {
            long nextNanos = at;
            long pauseNanos = nextNanos - clock.nanoTime();
            if (pauseNanos > 0) {
                nextSync =
                        background.schedule(
                                Duration.ofNanos(pauseNanos),
                                () -> syncFrom(nextNanos, spacingNanos));
                return;
            }
            remaining.remove().sync().run();
        }
        syncedBytes = takenBytesAtStart;
        afterRound.run();
    }
}
