package io.kq.broker.capacity;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.Invariant;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.StoreHeap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Counts the use of one store against its own limit and the shared heap. Any thread. */
public final class StoreBudget {

    /** Adding up the shared heap is too slow for each request. */
    private static final long LIMIT_AGE_NANOS = 200_000_000;

    private record Limit(long value, long atNanos) {}

    private final Store store;
    private final long ownLimit;
    private final StoreHeap heap;
    private final Clock clock;
    private final AtomicLong used = new AtomicLong();
    private volatile @Nullable Limit limit;

    /** {@code ownLimit} is in the store's unit. */
    public StoreBudget(Store store, long ownLimit, StoreHeap heap, Clock clock) {
        this.store = store;
        this.ownLimit = ownLimit;
        this.heap = heap;
        this.clock = clock;
    }

    /** How much more fits; negative if the store is over its limit. */
    public long room() {
        return limit() - used.get();
    }

    private long limit() {
        long now = clock.nanoTime();
        Limit known = limit;
        if (known == null || now - known.atNanos() > LIMIT_AGE_NANOS) {
            long shared = heap.limit(used.get(), ownLimit, store.heapBytesEach());
            known = new Limit(Math.min(ownLimit, Math.max(1, shared)), now);
            limit = known;
        }
        return known.value();
    }

    /** Adds to the use if it fits. A negative amount always does. */
    public boolean tryAdd(long amount) {
        long max = amount > 0 ? limit() : Long.MAX_VALUE;
        if (used.addAndGet(amount) <= max) {
            return true;
        }
        used.addAndGet(-amount);
        return false;
    }

    /** Adds to the use, whatever the limit is. */
    public void add(long amount) {
        if (amount != 0) {
            Invariant.check(used.addAndGet(amount) >= 0, "a store was released twice");
        }
    }

    public Usage usage() {
        return new Usage(used.get(), ownLimit);
    }

    /** The error for a request that does not fit. */
    public RejectedException exceeded() {
        return new RejectedException(
                ErrorCode.LIMIT_EXCEEDED,
                "The "
                        + store.contents()
                        + " on this node have reached their limit of "
                        + limit()
                        + (store.unit() == Store.Unit.BYTES ? " bytes" : "")
                        + "; "
                        + store.remedy()
                        + ".");
    }
}
