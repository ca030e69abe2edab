package io.kq.broker.kafka.connection;

import io.kq.runtime.heap.RequestHeap;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A memory budget that connections take from and wait for. Any thread; all state is guarded by the
 * pool's lock.
 *
 * <p>One taker at a time may overdraw it, so that a large request does not depend on an idle node.
 * Memory whose release is up to a client is <i>pinned</i>. The pool ranks the shares by it, so that
 * a shortage costs only the largest holders their connections.
 */
final class MemoryPool {

    /** While no more than this fraction is pinned, closing connections would not end a shortage. */
    private static final int PINNED_FRACTION = 4;

    private final NavigableSet<Waiter> waiters =
            new TreeSet<>(
                    Comparator.comparingLong((Waiter waiter) -> waiter.demand().totalBytes())
                            .thenComparingLong(Waiter::arrival));

    /** The number of shares of each {@link Share#rank}. */
    private final int[] sharesByRank = new int[Long.SIZE];

    /** What the pool takes from as well; null if its memory is not on the heap. */
    private @Nullable RequestHeap heap;

    private long limitBytes;
    private long overdraftUpToBytes;
    private long usedBytes;
    private long pinnedBytes;
    private long arrivalCount;

    MemoryPool(@Nullable RequestHeap heap) {
        this.heap = heap;
    }

    /**
     * What a request asks for.
     *
     * @param bytes what it needs now
     * @param totalBytes all that it may still need. It gets these if it overdraws the pool, and so
     *     can complete without waiting again.
     */
    record Demand(long bytes, long totalBytes) {

        static Demand of(long bytes) {
            return new Demand(bytes, bytes);
        }
    }

    private record Waiter(Share share, Demand demand, long arrival, LongConsumer granted) {}

    /**
     * Sets the limits.
     *
     * @param overdraftUpTo a demand that does not fit is granted while no more than this is used
     */
    synchronized void resize(long limit, long overdraftUpTo) {
        limitBytes = limit;
        overdraftUpToBytes = overdraftUpTo;
        grant();
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /** Whether nobody waits, and less than the limit divided by {@code divisor} is used. */
    synchronized boolean isUsedLessThan(int divisor) {
        return waiters.isEmpty() && usedBytes < limitBytes / divisor;
    }

    synchronized boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Returns all that it has taken from the heap, and takes no more from it. */
    synchronized void releaseHeap() {
        if (heap != null) {
            heap.adjustAdmitted(-usedBytes);
            heap = null;
        }
    }

    Share open() {
        return new Share();
    }

    /** Nothing tells the pool when other requests release heap, so its waiters ask again. */
    synchronized void retry() {
        grant();
    }

    /** The smallest demand first. */
    private void grant() {
        while (!waiters.isEmpty()) {
            Waiter first = waiters.first();
            long bytes = first.share().tryTake(first.demand());
            if (bytes == 0) {
                return;
            }
            first.share().stopWaiting();
            first.granted().accept(bytes);
        }
    }

    /** One connection's part. What it takes is pinned until {@link #unpin} or its release. */
    final class Share {

        private long bytes;
        private long pinned;

        /** The bit length of {@link #pinned}; zero while the share waits, as the pool stalls it. */
        private int rank;

        private @Nullable Waiter waiter;
        private boolean closed;

        private Share() {}

        /** Returns the bytes taken: one of the demand's amounts, or zero. */
        long tryTake(Demand demand) {
            synchronized (MemoryPool.this) {
                boolean heapIsShort = heap != null && !heap.admitsWaiting(demand.bytes());
                return heapIsShort ? 0 : tryTakeFromPool(demand);
            }
        }

        private long tryTakeFromPool(Demand demand) {
            synchronized (MemoryPool.this) {
                boolean fits = usedBytes + demand.bytes() <= limitBytes;
                if (closed || (!fits && usedBytes > overdraftUpToBytes)) {
                    return 0;
                }
                long taken = fits ? demand.bytes() : demand.totalBytes();
                set(bytes + taken, pinned + taken);
                return taken;
            }
        }

        /**
         * Takes memory that is already allocated. It may exceed the limit by half, if another share
         * is larger and so will be closed first.
         */
        boolean tryTakeAllocated(long count) {
            synchronized (MemoryPool.this) {
                if (tryTakeFromPool(Demand.of(count)) > 0) {
                    return true;
                }
                if (closed
                        || usedBytes + count > limitBytes + limitBytes / 2
                        || !hasRankAbove(bitLength(pinned + count))) {
                    return false;
                }
                set(bytes + count, pinned + count);
                return true;
            }
        }

        /**
         * Takes as soon as there is room.
         *
         * @param granted told the bytes taken, on any thread and under the lock
         */
        void await(Demand demand, LongConsumer granted) {
            synchronized (MemoryPool.this) {
                Waiter added = new Waiter(this, demand, arrivalCount++, granted);
                waiter = added;
                waiters.add(added);
                set(bytes, pinned);
                grant();
            }
        }

        private void stopWaiting() {
            if (waiter != null) {
                waiters.remove(waiter);
                waiter = null;
                set(bytes, pinned);
            }
        }

        void release(long count) {
            if (count == 0) {
                return;
            }
            synchronized (MemoryPool.this) {
                if (!closed) {
                    set(bytes - count, Math.min(pinned, bytes - count));
                    grant();
                }
            }
        }

        /** The node will release what the share has, whatever the client does. */
        void unpin() {
            synchronized (MemoryPool.this) {
                set(bytes, 0);
            }
        }

        /** Whether the share has less than the limit divided by {@code divisor}. */
        boolean hasLessThan(int divisor) {
            synchronized (MemoryPool.this) {
                return bytes < limitBytes / divisor;
            }
        }

        /** Whether much is pinned, and no share pins a higher power of two than this one. */
        boolean pinsTheMost() {
            synchronized (MemoryPool.this) {
                return rank > 0
                        && pinnedBytes > limitBytes / PINNED_FRACTION
                        && !hasRankAbove(rank);
            }
        }

        /** Releases everything, and stops waiting. */
        void close() {
            synchronized (MemoryPool.this) {
                closed = true;
                stopWaiting();
                set(0, 0);
                grant();
            }
        }

        private void set(long newBytes, long newPinned) {
            if (heap != null) {
                heap.adjustAdmitted(newBytes - bytes);
            }
            usedBytes += newBytes - bytes;
            pinnedBytes += newPinned - pinned;
            bytes = newBytes;
            pinned = newPinned;
            if (rank > 0) {
                sharesByRank[rank]--;
            }
            rank = waiter == null ? bitLength(pinned) : 0;
            if (rank > 0) {
                sharesByRank[rank]++;
            }
        }
    }

    private boolean hasRankAbove(int rank) {
        for (int higher = rank + 1; higher < sharesByRank.length; higher++) {
            if (sharesByRank[higher] > 0) {
                return true;
            }
        }
        return false;
    }

    private static int bitLength(long value) {
        return Long.SIZE - Long.numberOfLeadingZeros(value);
    }
}
