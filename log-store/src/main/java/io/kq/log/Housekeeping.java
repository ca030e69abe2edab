package io.kq.log;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.FaultHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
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
    private final SyncRounds syncRounds;
    private final AtomicInteger openedLogs = new AtomicInteger();

    /** Logs with batches that are not in the index yet. Guarded by this. */
    private final Set<ReplicaLog> toIndex = new LinkedHashSet<>();

    Housekeeping(Loops loops, Clock clock, LogStoreConfig config, Runnable afterSyncs) {
        this.loops = loops;
        this.syncRounds = new SyncRounds(loops.background(), clock, config, afterSyncs);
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

    SyncRounds syncRounds() {
        return syncRounds;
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
        takeLogsToIndex().forEach(ReplicaLog::drainIndex);
    }

    private synchronized List<ReplicaLog> takeLogsToIndex() {
        List<ReplicaLog> logs = new ArrayList<>(toIndex);
        toIndex.clear();
        return logs;
    }

    /** Stops the threads. Tasks that have not started are dropped. */
    void close() {
        loops.close();
    }
}
