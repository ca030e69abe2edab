package io.kq.log;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the periodic syncs of one data directory, in rounds over all logs that have grown.
 *
 * <p>A round over hundreds of logs takes seconds on a slow disk. It therefore starts as early as
 * the {@link SyncDeadline} requires, and each sync is a task of its own, so that the background
 * thread's timers, such as that of {@code flush.ms}, run in between. Thread-safe.
 */
final class SyncRounds {

    /** A log, and the age of its oldest unsynced record when the queue was inspected. */
    private record Queued(ReplicaLog log, Optional<Duration> unsyncedAge) {}

    private static final Comparator<Queued> OLDEST_FIRST =
            Comparator.comparing((Queued one) -> one.unsyncedAge().orElse(Duration.ZERO))
                    .reversed();

    private final EventLoop background;
    private final Clock clock;
    private final long unsyncedBytesMax;
    private final Runnable afterRound;

    /** The logs of the next round. Guarded by this. */
    private final Set<ReplicaLog> queued = new LinkedHashSet<>();

    /** When the first of them was queued. Guarded by this. */
    private long queuedSinceNanos;

    /** Whether a check is scheduled. Guarded by this. */
    private boolean checkScheduled;

    /** The directory's appended-bytes counter, as last reported. */
    private volatile long appendedBytes;

    /** That counter when the last round began. */
    private volatile long appendedBytesAtRound;

    /** Whether so many bytes have been appended that the next round must not wait. */
    private final AtomicBoolean earlyRoundWanted = new AtomicBoolean();

    /** Written on the background thread. */
    private volatile SyncDeadline deadline;

    /** Confined to the background thread. */
    private boolean roundRunning;

    SyncRounds(EventLoop background, Clock clock, LogStoreConfig config, Runnable afterRound) {
        this.background = background;
        this.clock = clock;
        this.unsyncedBytesMax = config.unsyncedBytesMaxOfAll();
        this.afterRound = afterRound;
        this.deadline = SyncDeadline.unmeasured(config.syncInterval());
    }

    /** Adds the log to the next round. */
    synchronized void add(ReplicaLog log) {
        if (queued.isEmpty()) {
            queuedSinceNanos = clock.nanoTime();
        }
        queued.add(log);
        scheduleCheck();
    }

    /**
     * Receives the total bytes appended to the directory so far. If too many have accumulated since
     * the last round, the next one starts at once, because crash recovery would have to read them
     * all.
     */
    void onBytesAppended(long bytes) {
        appendedBytes = bytes;
        if (bytes - appendedBytesAtRound > unsyncedBytesMax
                && earlyRoundWanted.compareAndSet(false, true)) {
            background.submit(this::startRoundIfDue);
        }
    }

    private synchronized void scheduleCheck() {
        if (!checkScheduled && !queued.isEmpty()) {
            checkScheduled = true;
            background.schedule(deadline.checkPeriod(), this::check);
        }
    }

    private void check() {
        synchronized (this) {
            checkScheduled = false;
        }
        startRoundIfDue();
        scheduleCheck();
    }

    private void startRoundIfDue() {
        if (roundRunning) {
            return;
        }
        List<Queued> logs =
                queuedLogs().stream()
                        .map(log -> new Queued(log, log.unsyncedAge()))
                        .sorted(OLDEST_FIRST)
                        .toList();
        List<Duration> ages = logs.stream().flatMap(one -> one.unsyncedAge().stream()).toList();
        if (earlyRoundWanted.get() || deadline.isDue(ages) || hasWaitedAnInterval()) {
            roundRunning = true;
            appendedBytesAtRound = appendedBytes;
            earlyRoundWanted.set(false);
            new Round(dequeue(logs)).syncNext();
        }
    }

    private synchronized List<ReplicaLog> queuedLogs() {
        return List.copyOf(queued);
    }

    /** Logs that others have synced need a round too, for the checkpoint and producer expiry. */
    private synchronized boolean hasWaitedAnInterval() {
        return !queued.isEmpty()
                && clock.nanoTime() - queuedSinceNanos >= deadline.interval().toNanos();
    }

    private synchronized Queue<ReplicaLog> dequeue(List<Queued> logs) {
        Queue<ReplicaLog> taken = new ArrayDeque<>();
        for (Queued one : logs) {
            queued.remove(one.log());
            taken.add(one.log());
        }
        queuedSinceNanos = clock.nanoTime();
        return taken;
    }

    /** One pass over the logs. Confined to the background thread. */
    private final class Round {
        private final Queue<ReplicaLog> remaining;
        private final long startNanos = clock.nanoTime();
        private int syncedLogs;

        Round(Queue<ReplicaLog> logs) {
            this.remaining = logs;
        }

        void syncNext() {
            ReplicaLog log = remaining.poll();
            if (log == null) {
                finish();
                return;
            }
            // Queued first, so that a bug in one log's sync does not end all rounds.
            background.submit(this::syncNext);
            if (log.unsyncedAge().isPresent()) {
                syncedLogs++;
            }
            log.syncInBackground();
        }

        private void finish() {
            Duration time = Duration.ofNanos(clock.nanoTime() - startNanos);
            deadline = deadline.afterRound(syncedLogs, time);
            roundRunning = false;
            background.submit(SyncRounds.this::startRoundIfDue);
            afterRound.run();
        }
    }
}
