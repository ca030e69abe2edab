package io.kq.log;

import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Schedules the background work of one data directory, and assigns each log a flusher thread.
 *
 * <p>The background thread writes the index, runs the periodic syncs, syncs rolled segments and
 * deletes files. The fsyncs that requests wait for ({@code flush=fsync}) run on the flushers, so
 * that they never queue behind that work. Timers are set only while work is pending, so idle
 * partitions cost nothing. Thread-safe.
 */
final class Housekeeping {

    /**
     * The threads of one data directory.
     *
     * @param flushers run the fsyncs that requests wait for; each log uses one of them
     * @param background runs all other work
     */
    record Loops(List<EventLoop> flushers, EventLoop background) {
        /** One sync issues its disk requests in sequence, but a disk can serve several at once. */
        private static final int FLUSHERS = 4;

        static Loops start(FaultHandler faults) {
            return new Loops(
                    IntStream.range(0, FLUSHERS)
                            .mapToObj(i -> EventLoop.start("log-flusher-" + i, faults))
                            .toList(),
                    EventLoop.start("log-background", faults));
        }

        void close() {
            flushers.forEach(EventLoop::close);
            background.close();
        }
    }

    private static final Duration INDEX_DELAY = Duration.ofSeconds(1);

    private final Loops loops;
    private final Duration syncInterval;
    private final long unsyncedBytesMax;
    private final AtomicInteger openedLogs = new AtomicInteger();

    /** Logs with batches that are not in the index yet. Guarded by this. */
    private final Set<ReplicaLog> toIndex = new LinkedHashSet<>();

    /** Logs with unsynced bytes. Guarded by this. */
    private final Set<ReplicaLog> toSync = new LinkedHashSet<>();

    /** Run after each round of syncs. */
    private final Runnable afterSyncs;

    /** The directory's appended-bytes counter, as last reported. */
    private volatile long appendedBytes;

    /** That counter when the last round of syncs began. */
    private volatile long appendedBytesAtRound;

    /** Whether a round of syncs has been queued ahead of its timer. */
    private final AtomicBoolean earlyRoundQueued = new AtomicBoolean();

    Housekeeping(Loops loops, LogStoreConfig config, Runnable afterSyncs) {
        this.loops = loops;
        this.syncInterval = config.syncInterval();
        this.unsyncedBytesMax = config.unsyncedBytesMaxOfAll();
        this.afterSyncs = afterSyncs;
    }

    /** Schedules writing the log's new index entries to RocksDB. */
    void indexSoon(ReplicaLog log) {
        synchronized (this) {
            if (!toIndex.add(log) || toIndex.size() > 1) {
                return;
            }
        }
        loops.background().schedule(INDEX_DELAY, this::indexAll);
    }

    /** Adds the log to the next round of syncs. */
    void syncSoon(ReplicaLog log) {
        synchronized (this) {
            if (!toSync.add(log) || toSync.size() > 1) {
                return;
            }
        }
        loops.background().schedule(syncInterval, this::syncAll);
    }

    /**
     * Receives the total bytes appended to the directory so far. If too many have accumulated since
     * the last round of syncs, the next round starts at once, because crash recovery would have to
     * read them all.
     */
    void onBytesAppended(long bytes) {
        appendedBytes = bytes;
        if (bytes - appendedBytesAtRound > unsyncedBytesMax
                && earlyRoundQueued.compareAndSet(false, true)) {
            loops.background().submit(this::syncAll);
        }
    }

    /** Returns the flusher for a log that is being opened, in round-robin order. */
    EventLoop nextFlusher() {
        List<EventLoop> flushers = loops.flushers();
        return flushers.get(Math.floorMod(openedLogs.getAndIncrement(), flushers.size()));
    }

    /** Queues {@code task} on the background thread. */
    void later(Runnable task) {
        loops.background().submit(task);
    }

    /** Runs {@code task} on the background thread after a delay. */
    void later(Duration delay, Runnable task) {
        loops.background().schedule(delay, task);
    }

    private void indexAll() {
        takeAll(toIndex).forEach(ReplicaLog::drainIndex);
    }

    private void syncAll() {
        appendedBytesAtRound = appendedBytes;
        earlyRoundQueued.set(false);
        takeAll(toSync).forEach(ReplicaLog::syncInBackground);
        afterSyncs.run();
    }

    private synchronized List<ReplicaLog> takeAll(Set<ReplicaLog> from) {
        List<ReplicaLog> logs = new ArrayList<>(from);
        from.clear();
        return logs;
    }

    /** Stops the threads. Tasks that have not started are dropped. */
    void close() {
        loops.close();
    }
}
