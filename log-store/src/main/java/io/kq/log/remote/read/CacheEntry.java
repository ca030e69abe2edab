package io.kq.log.remote.read;

import io.kq.protocol.RejectedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of one download. The lock of its {@link DownloadCache} guards all of it. */
final class CacheEntry<T> {

    enum State {
        /** It waits for a thread or for memory. */
        QUEUED,
        LOADING,
        LOADED,
        FAILED,
        /** It is not in the cache any more. Slices may still hold its value. */
        REMOVED
    }

    final Download<T> download;

    State state = State.QUEUED;
    long stateSinceNanos;
    long wantedNanos;

    /** Until then it stays for its reader, also while the queue is stuck. */
    long protectedUntilNanos;

    /** Its readers have reached its end, or have stayed away while others waited for memory. */
    boolean spent;

    /** It was read ahead, and no reader has asked for it yet. */
    boolean speculative;

    /** A reader had to wait for it, and {@link #readAheadCount} has not grown for that yet. */
    boolean awaited;

    /** How many chunks to load ahead of a reader of this one. */
    int readAheadCount;

    /** Taken from the heap of requests, until it is removed and no slice holds it. */
    long heapBytes;

    int sliceCount;
    @Nullable RejectedException failure;

    private @Nullable T value;
    private final Set<Runnable> waiters = new LinkedHashSet<>();
    private long waitingSinceNanos;

    CacheEntry(Download<T> download, long nowNanos) {
        this.download = download;
        this.stateSinceNanos = nowNanos;
        this.wantedNanos = nowNanos;
        this.protectedUntilNanos = nowNanos;
    }

    void enter(State next, long nowNanos) {
        state = next;
        stateSinceNanos = nowNanos;
    }

    boolean isPending() {
        return state == State.QUEUED || state == State.LOADING;
    }

    boolean isProtected(long nowNanos) {
        return protectedUntilNanos - nowNanos > 0;
    }

    void setValue(T loaded) {
        value = loaded;
    }

    /** Set once, so it needs no lock after the cache has returned this entry. */
    T value() {
        return Objects.requireNonNull(value);
    }

    void addWaiter(Runnable wake, long nowNanos) {
        if (waiters.isEmpty()) {
            waitingSinceNanos = nowNanos;
        }
        waiters.add(wake);
    }

    boolean hasWaitersSince(long nanos) {
        return !waiters.isEmpty() && nanos - waitingSinceNanos >= 0;
    }

    /** Moves the waiters to a list, which the caller runs once it holds no lock. */
    void drainWaiters(List<Runnable> woken) {
        woken.addAll(waiters);
        waiters.clear();
    }
}
