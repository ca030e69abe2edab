package io.kq.log.remote.read;

import io.kq.log.remote.read.CacheEntry.State;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import io.kq.runtime.heap.RequestHeap;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs each download once, however many readers want it, and keeps the results in bounded memory.
 * Any thread; never blocks.
 *
 * <p>Memory is taken before a download starts. When there is too little, downloads wait in a queue
 * rather than evict what a reader is in the middle of, so that more readers than fit take turns and
 * download nothing twice. A slow reader keeps its downloads until another one is stuck behind them.
 *
 * <p>Invariant: {@code 0 <= spentBytes <= usedBytes}, and both change only under the monitor.
 */
final class DownloadCache {

    static final int QUEUE_MAX = 10_000;

    /** How long a result waits for the reader that asked for it, or is in the middle of it. */
    static final Duration IN_USE = Duration.ofSeconds(2);

    /** How long a failure is the response to further reads, which would repeat it in a loop. */
    static final Duration FAILED_FOR = Duration.ofSeconds(1);

    static final Duration IDLE_MAX = Duration.ofMinutes(1);

    private static final Duration READ_AHEAD_FOR = Duration.ofSeconds(10);

    /** Waiters read again after this time, which shows that they still want the download. */
    private static final Duration RECHECK = Duration.ofSeconds(2);

    private static final Duration ABANDONED_AFTER = RECHECK.multipliedBy(3);

    /**
     * The bounds of a cache.
     *
     * @param timeout after which the readers of a download that makes no progress get an error
     */
    record Limits(long bytesMax, int runningMax, Duration timeout) {}

    /** Where a new download goes in the queue. */
    enum Order {
        /** It continues a read that has needed other downloads, which could be evicted. */
        FIRST,
        LAST
    }

    private final Limits limits;
    private final Executor threads;
    private final RequestHeap heap;
    private final Clock clock;

    private final NavigableMap<Download.Key, CacheEntry<?>> entries =
            new TreeMap<>(Download.Key.ORDER);
    private final Deque<CacheEntry<?>> queue = new ArrayDeque<>();

    /** Least recently used first. */
    private final Set<CacheEntry<?>> loaded = new LinkedHashSet<>();

    /** Of the entries that are loading or loaded. */
    private long usedBytes;

    /** The part of {@link #usedBytes} that can be evicted. */
    private long spentBytes;

    private long scarceUntilNanos;
    private int runningCount;
    private long lastStartNanos;
    private long hitCount;
    private long missCount;
    private boolean closed;

    DownloadCache(Limits limits, Executor threads, RequestHeap heap, Clock clock) {
        this.limits = limits;
        this.threads = threads;
        this.heap = heap;
        this.clock = clock;
        this.lastStartNanos = clock.nanoTime();
        this.scarceUntilNanos = lastStartNanos;
    }

    /**
     * The entry of a download that has finished.
     *
     * @throws RemoteMissException it has not
     * @throws RejectedException it has failed, or too many wait
     */
    synchronized <T> CacheEntry<T> get(Download<T> download, Order order) {
        long nowNanos = clock.nanoTime();
        CacheEntry<T> entry = find(download, nowNanos);
        if (entry == null) {
            entry = enqueue(download, order, nowNanos);
        }
        entry.wantedNanos = nowNanos;
        entry.speculative = false;
        if (entry.state == State.FAILED) {
            throw Objects.requireNonNull(entry.failure);
        }
        if (entry.isPending()) {
            throw miss(entry, nowNanos);
        }
        hitCount++;
        setSpent(entry, true);
        loaded.remove(entry);
        loaded.add(entry);
        return entry;
    }

    private <T> CacheEntry<T> enqueue(Download<T> download, Order order, long nowNanos) {
        if (closed) {
            throw stopping();
        }
        if (queue.size() >= QUEUE_MAX) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    QUEUE_MAX + " downloads from remote storage are waiting on this node");
        }
        CacheEntry<T> entry = new CacheEntry<>(download, nowNanos);
        entries.put(download.key(), entry);
        if (order == Order.FIRST) {
            queue.addFirst(entry);
        } else {
            queue.addLast(entry);
        }
        startQueued(nowNanos);
        return entry;
    }

    private RuntimeException miss(CacheEntry<?> entry, long nowNanos) {
        missCount += entry.awaited ? 0 : 1;
        entry.awaited = true;
        long timeoutNanos = limits.timeout().toNanos();
        boolean queueMoves =
                entry.state == State.QUEUED && nowNanos - lastStartNanos < timeoutNanos;
        if (nowNanos - entry.stateSinceNanos < timeoutNanos || queueMoves) {
            return new RemoteMissException(wake -> await(entry, wake));
        }
        return new RejectedException(
                ErrorCode.OFFSET_NOT_AVAILABLE,
                runningCount > 0
                        ? "remote storage does not respond"
                        : "this node has no free memory for a download from remote storage");
    }

    private synchronized boolean await(CacheEntry<?> entry, Runnable wake) {
        if (entry.isPending()) {
            entry.addWaiter(wake, clock.nanoTime());
        }
        return entry.isPending();
    }

    /**
     * Starts a download that nobody waits for yet, if that delays no other.
     *
     * @return its value if it has finished
     */
    synchronized <T> @Nullable T prefetch(Download<T> download, int readAheadCount) {
        long nowNanos = clock.nanoTime();
        CacheEntry<T> entry = find(download, nowNanos);
        if (entry == null) {
            entry = new CacheEntry<>(download, nowNanos);
            entry.speculative = true;
            if (closed
                    || !queue.isEmpty()
                    || !hasRoomAhead(download)
                    || !tryStart(entry, nowNanos)) {
                return null;
            }
            entries.put(download.key(), entry);
        }
        entry.wantedNanos = nowNanos;
        entry.readAheadCount = Math.max(entry.readAheadCount, readAheadCount);
        return entry.state == State.LOADED ? entry.value() : null;
    }

    /** A quarter stays for the reads that wait, which would otherwise evict what was read ahead. */
    private boolean hasRoomAhead(Download<?> download) {
        return usedBytes - spentBytes + download.heapBytes() <= limits.bytesMax() / 4 * 3;
    }

    /** Whether it has recently given up downloads that their readers had not finished. */
    synchronized boolean isScarce() {
        return scarceUntilNanos - clock.nanoTime() > 0;
    }

    private void setSpent(CacheEntry<?> entry, boolean spent) {
        if (entry.state == State.LOADED && entry.spent != spent) {
            entry.spent = spent;
            spentBytes += spent ? entry.heapBytes : -entry.heapBytes;
            checkAccounting(entry);
        }
    }

    /** The download in the cache, finished or not, whose key contains an offset. */
    @SuppressWarnings("unchecked") // a scope has values of one type
    synchronized <T> @Nullable Download<T> covering(String scope, long offset) {
        Map.Entry<Download.Key, CacheEntry<?>> floor =
                entries.floorEntry(new Download.Key(scope, offset, offset));
        return floor != null
                        && floor.getKey().scope().equals(scope)
                        && offset < floor.getKey().endOffset()
                        && floor.getValue().state != State.FAILED
                ? (Download<T>) floor.getValue().download
                : null;
    }

    @SuppressWarnings("unchecked") // a scope has values of one type
    private <T> @Nullable CacheEntry<T> find(Download<T> download, long nowNanos) {
        CacheEntry<T> entry = (CacheEntry<T>) entries.get(download.key());
        if (entry != null && isExpired(entry, nowNanos)) {
            remove(entry);
            return null;
        }
        return entry;
    }

    /**
     * How many chunks to load ahead of this one. The number grows whenever a reader has had to
     * wait, so a slow reader keeps a small one.
     */
    synchronized int readAheadCount(CacheEntry<?> entry, int countMax) {
        if (entry.awaited) {
            entry.awaited = false;
            entry.readAheadCount = Math.min(countMax, Math.max(2, entry.readAheadCount * 4));
        }
        return entry.readAheadCount;
    }

    /**
     * Keeps an entry's memory counted for a slice.
     *
     * @param continues whether the reader will come back for more of it
     * @return to be run once, when the slice is closed
     */
    synchronized Runnable hold(CacheEntry<?> entry, boolean continues) {
        if (continues) {
            setSpent(entry, false);
            entry.protectedUntilNanos = clock.nanoTime() + IN_USE.toNanos();
        }
        entry.sliceCount++;
        return () -> release(entry);
    }

    private synchronized void release(CacheEntry<?> entry) {
        entry.sliceCount--;
        freeIfUnused(entry);
        startQueued(clock.nanoTime());
    }

    private void startQueued(long nowNanos) {
        while (!queue.isEmpty() && tryStart(queue.getFirst(), nowNanos)) {
            queue.removeFirst();
        }
    }

    private boolean tryStart(CacheEntry<?> entry, long nowNanos) {
        if (runningCount >= limits.runningMax() || !reserve(entry)) {
            return false;
        }
        try {
            threads.execute(() -> load(entry));
        } catch (RejectedExecutionException stopped) {
            resize(entry, 0);
            return false;
        }
        entry.enter(State.LOADING, nowNanos);
        runningCount++;
        lastStartNanos = nowNanos;
        return true;
    }

    private boolean reserve(CacheEntry<?> entry) {
        long bytes = entry.download.heapBytes();
        // A batch that is larger than the cache is loaded alone.
        RequestHeap.Priority priority =
                bytes > limits.bytesMax() ? RequestHeap.Priority.NORMAL : RequestHeap.Priority.LOW;
        while (true) {
            boolean fits = usedBytes == 0 || usedBytes + bytes <= limits.bytesMax();
            if (fits && heap.tryTake(bytes, priority)) {
                entry.heapBytes = heap.counted(bytes);
                usedBytes += entry.heapBytes;
                checkAccounting(entry);
                return true;
            }
            CacheEntry<?> victim = victim(!entry.speculative, !fits);
            if (victim == null) {
                return false;
            }
            remove(victim);
        }
    }

    /**
     * The entry to evict next.
     *
     * @param evenIfHeld a client that does not read its response must not keep the cache full. Its
     *     slice then counts only against the heap.
     */
    private @Nullable CacheEntry<?> victim(boolean forReader, boolean evenIfHeld) {
        CacheEntry<?> furthestAhead = null;
        for (CacheEntry<?> entry : loaded) {
            if (entry.spent && (evenIfHeld || entry.sliceCount == 0)) {
                return entry;
            }
            if (forReader && entry.speculative) {
                furthestAhead = entry;
            }
        }
        return furthestAhead;
    }

    private <T> void load(CacheEntry<T> entry) {
        Download.Loaded<T> result = null;
        // Of a bug, only this thread's handler hears.
        RejectedException failure =
                new RejectedException(ErrorCode.NOT_READY, "remote storage was not read");
        try {
            result = entry.download.loader().get();
        } catch (RejectedException rejection) {
            failure = rejection;
        } finally {
            finish(entry, result, failure).forEach(Runnable::run);
        }
    }

    private synchronized <T> List<Runnable> finish(
            CacheEntry<T> entry, Download.@Nullable Loaded<T> result, RejectedException failure) {
        long nowNanos = clock.nanoTime();
        runningCount--;
        if (result == null || closed) {
            resize(entry, 0);
            entry.failure = closed ? stopping() : failure;
            entry.enter(State.FAILED, nowNanos);
        } else {
            resize(entry, result.heapBytes());
            entry.setValue(result.value());
            entry.enter(State.LOADED, nowNanos);
            entry.wantedNanos = nowNanos;
            entry.protectedUntilNanos =
                    nowNanos + (entry.speculative ? READ_AHEAD_FOR : IN_USE).toNanos();
            loaded.add(entry);
        }
        List<Runnable> woken = new ArrayList<>();
        entry.drainWaiters(woken);
        startQueued(nowNanos);
        return woken;
    }

    private void resize(CacheEntry<?> entry, long heapBytes) {
        heap.adjust(heapBytes - entry.heapBytes);
        usedBytes += heapBytes - entry.heapBytes;
        entry.heapBytes = heapBytes;
        checkAccounting(entry);
    }

    private void checkAccounting(CacheEntry<?> changed) {
        Download.Key key = changed.download.key();
        Invariant.check(
                Thread.holdsLock(this), "the caller must hold the cache's lock for %s", key);
        Invariant.checkOrder(0, spentBytes, "0 <= evictable bytes", key);
        Invariant.checkOrder(spentBytes, usedBytes, "evictable bytes <= used bytes", key);
    }

    /** Not for an entry that is loading. */
    private void remove(CacheEntry<?> entry) {
        setSpent(entry, false);
        entries.remove(entry.download.key());
        if (entry.state == State.QUEUED) {
            queue.remove(entry);
        }
        loaded.remove(entry);
        usedBytes -= entry.heapBytes;
        checkAccounting(entry);
        entry.state = State.REMOVED;
        freeIfUnused(entry);
    }

    private void freeIfUnused(CacheEntry<?> entry) {
        if (entry.state == State.REMOVED && entry.sliceCount == 0) {
            heap.adjust(-entry.heapBytes);
            entry.heapBytes = 0;
        }
    }

    private static boolean isExpired(CacheEntry<?> entry, long nowNanos) {
        return entry.state == State.FAILED
                && nowNanos - entry.stateSinceNanos >= FAILED_FOR.toNanos();
    }

    /** Drops what is not wanted any more, and starts what waits. Call it several times a second. */
    void maintain() {
        expire().forEach(Runnable::run);
    }

    private synchronized List<Runnable> expire() {
        long nowNanos = clock.nanoTime();
        List<Runnable> woken = new ArrayList<>();
        for (CacheEntry<?> entry : List.copyOf(entries.values())) {
            long idleNanos = nowNanos - entry.wantedNanos;
            if (isExpired(entry, nowNanos)
                    || (entry.state == State.LOADED && idleNanos >= IDLE_MAX.toNanos())
                    || (entry.state == State.QUEUED && idleNanos >= ABANDONED_AFTER.toNanos())) {
                remove(entry);
                entry.drainWaiters(woken);
            } else if (entry.hasWaitersSince(nowNanos - RECHECK.toNanos())) {
                entry.drainWaiters(woken);
            }
        }
        if (isStuck() || heap.usedBytes() > heap.limitBytes() / 2) {
            giveUpUnfinished(nowNanos);
        }
        // Requests may have taken more, or stores may have grown, since the cache took its part.
        while (heap.usedBytes() > heap.limitBytes() / 2) {
            CacheEntry<?> victim = victim(true, false);
            if (victim == null) {
                break;
            }
            remove(victim);
        }
        startQueued(nowNanos);
        return woken;
    }

    /** Whether a reader still asks for a download, although none has started for a while. */
    private boolean isStuck() {
        return runningCount < limits.runningMax()
                && queue.stream()
                        .anyMatch(entry -> entry.wantedNanos - lastStartNanos >= IN_USE.toNanos());
    }

    private void giveUpUnfinished(long nowNanos) {
        for (CacheEntry<?> entry : loaded) {
            if (!entry.spent && !entry.isProtected(nowNanos)) {
                setSpent(entry, true);
                scarceUntilNanos = nowNanos + IDLE_MAX.toNanos();
            }
        }
    }

    synchronized RemoteLogs.CacheUse use() {
        return new RemoteLogs.CacheUse(
                usedBytes, limits.bytesMax(), queue.size(), hitCount, missCount);
    }

    /** Gives its memory back. Readers that wait fail with NOT_READY when they read again. */
    void close() {
        removeAll().forEach(Runnable::run);
    }

    private synchronized List<Runnable> removeAll() {
        closed = true;
        List<Runnable> woken = new ArrayList<>();
        for (CacheEntry<?> entry : List.copyOf(entries.values())) {
            if (entry.state != State.LOADING) {
                remove(entry);
                entry.drainWaiters(woken);
            }
        }
        return woken;
    }

    private static RejectedException stopping() {
        return new RejectedException(ErrorCode.NOT_READY, "the node is stopping");
    }
}
