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
 * The work of a directory that nobody waits for, and the fsyncs that somebody does. The flushers
 * serve {@code flush=fsync} and must not stand behind the background loop, which writes the index,
 * syncs sealed segments and frees files. Timers run only while there is something to do, so idle
 * partitions cost nothing. Any thread.
 */
final class Housekeeping {

    /**
     * The threads of a store.
     *
     * @param flushers sync for those who wait, each for its share of the logs
     * @param background everything nobody waits for
     */
    record Loops(List<EventLoop> flushers, EventLoop background) {
        /** A sync is several requests, one after the other; a disk serves those of many at once. */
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

    /** Logs with bytes that are not on the disk yet. Guarded by this. */
    private final Set<ReplicaLog> toSync = new LinkedHashSet<>();

    /** Run after each round of syncs. */
    private final Runnable afterSyncs;

    /** What the directory had taken in when it was last looked at. */
    private volatile long takenBytes;

    /** The same when the last round of syncs began. */
    private volatile long takenBytesAtRound;

    /** A round comes before its time. */
    private final AtomicBoolean roundIsEarly = new AtomicBoolean();

    Housekeeping(Loops loops, LogStoreConfig config, Runnable afterSyncs) {
        this.loops = loops;
        this.syncInterval = config.syncInterval();
        this.unsyncedBytesMax = config.unsyncedBytesMaxOfAll();
        this.afterSyncs = afterSyncs;
    }

    /** The log's index wants to be drained, soon. */
    void indexSoon(ReplicaLog log) {
        synchronized (this) {
            if (!toIndex.add(log) || toIndex.size() > 1) {
                return;
            }
        }
        loops.background().schedule(INDEX_DELAY, this::indexAll);
    }

    /** The log has bytes to sync at the next round. */
    void syncSoon(ReplicaLog log) {
        synchronized (this) {
            if (!toSync.add(log) || toSync.size() > 1) {
                return;
            }
        }
        loops.background().schedule(syncInterval, this::syncAll);
    }

    /**
     * The directory has taken in so many bytes by now. If they are many since the last round of
     * syncs, the next one comes at once: a start after a crash would have to read them all.
     */
    void taken(long bytes) {
        takenBytes = bytes;
        if (bytes - takenBytesAtRound > unsyncedBytesMax
                && roundIsEarly.compareAndSet(false, true)) {
            loops.background().submit(this::syncAll);
        }
    }

    /** Where a log that is being opened is to sync for those who wait. */
    EventLoop nextFlusher() {
        List<EventLoop> flushers = loops.flushers();
        return flushers.get(Math.floorMod(openedLogs.getAndIncrement(), flushers.size()));
    }

    /** Runs {@code task} when the other work allows. */
    void later(Runnable task) {
        loops.background().submit(task);
    }

    /** Runs {@code task} in a while. */
    void later(Duration delay, Runnable task) {
        loops.background().schedule(delay, task);
    }

    private void indexAll() {
        taken(toIndex).forEach(ReplicaLog::drainIndex);
    }

    private void syncAll() {
        takenBytesAtRound = takenBytes;
        roundIsEarly.set(false);
        taken(toSync).forEach(ReplicaLog::syncInBackground);
        afterSyncs.run();
    }

    private synchronized List<ReplicaLog> taken(Set<ReplicaLog> from) {
        List<ReplicaLog> logs = new ArrayList<>(from);
        from.clear();
        return logs;
    }

    /** Ends the loops; what they have not begun is dropped. */
    void close() {
        loops.close();
    }
}
