package io.kq.protocol.memory;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.heap.RequestHeap.Priority;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Heap for work whose size a client chooses, such as parsing a request or validating a record. Work
 * reserves its memory before it allocates it. Any thread.
 *
 * <p>A reservation fails with OVERLOADED, which clients retry, while other work holds the memory.
 * It fails with LIMIT_EXCEEDED if it is larger than the whole budget.
 */
public final class HeapBudget {

    private static final int KIB = 1 << 10;

    private final int capacityKib;

    /** What it takes from as well; null outside a node. */
    private final @Nullable RequestHeap shared;

    /** Fair, so that waiting work is served in order whatever its size. */
    private final Semaphore freeKib;

    private final AtomicLong usedBytes = new AtomicLong();

    /** A budget of this size, rounded down to whole kibibytes. */
    public HeapBudget(long capacityBytes) {
        this(capacityBytes, null);
    }

    private HeapBudget(long capacityBytes, @Nullable RequestHeap shared) {
        this.shared = shared;
        this.capacityKib = (int) Math.min(Integer.MAX_VALUE, capacityBytes / KIB);
        this.freeKib = new Semaphore(capacityKib, true);
    }

    /** For work that has no limit but the heap that all requests share. */
    public static HeapBudget within(RequestHeap shared) {
        return new HeapBudget(Long.MAX_VALUE, shared);
    }

    /** A budget of a node, which also takes from the heap that all its requests share. */
    public static HeapBudget forRequests(long capacityBytes) {
        return new HeapBudget(capacityBytes, RequestHeap.PROCESS);
    }

    /** For a client or a tool, which works only on its user's behalf. */
    public static HeapBudget unlimited() {
        return new HeapBudget(Long.MAX_VALUE);
    }

    public long capacityBytes() {
        return (long) capacityKib * KIB;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /**
     * An empty reservation that never waits, so an event loop may use it.
     *
     * @param work starts the sentence of an error, for example "Parsing the request"
     */
    public Reservation open(String work) {
        return open(work, Duration.ZERO);
    }

    /**
     * An empty reservation for a thread that may block. It waits only while it holds nothing, so
     * two reservations never wait for each other.
     */
    public Reservation open(String work, Duration timeout) {
        return new Reservation(work, timeout);
    }

    /**
     * A reservation of this size. Never waits.
     *
     * @throws RejectedException OVERLOADED, LIMIT_EXCEEDED
     */
    public Reservation reserve(String work, long bytes) {
        Reservation reservation = open(work);
        reservation.add(bytes);
        return reservation;
    }

    private boolean acquire(int kib, Duration timeout) {
        if (timeout.isZero()) {
            return freeKib.tryAcquire(kib);
        }
        try {
            return freeKib.tryAcquire(kib, timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static int kibFor(long bytes) {
        return (int) ((bytes + KIB - 1) / KIB);
    }

    /** The memory of one piece of work. Any thread. */
    public final class Reservation implements AutoCloseable {
        private final String work;
        private final Duration timeout;
        private long bytes;

        /** What the shared heap has {@link RequestHeap#counted} of it. */
        private long sharedBytes;

        private Reservation(String work, Duration timeout) {
            this.work = work;
            this.timeout = timeout;
        }

        public synchronized long bytes() {
            return bytes;
        }

        /**
         * Reserves more. After a failure the reservation is unchanged.
         *
         * @throws RejectedException OVERLOADED, LIMIT_EXCEEDED
         */
        public synchronized void add(long moreBytes) {
            if (moreBytes > capacityBytes() - bytes) {
                throw new RejectedException(
                        ErrorCode.LIMIT_EXCEEDED,
                        work
                                + " needs more than the "
                                + capacityBytes()
                                + " bytes of memory that this node has for such work."
                                + " Raise the node's heap with KQ_HEAP_OPTS.");
            }
            if (!tryAdd(moreBytes, Priority.NORMAL)) {
                throw new RejectedException(
                        ErrorCode.OVERLOADED,
                        work
                                + " needs "
                                + (bytes + moreBytes)
                                + " bytes of memory, but other requests use too much of the "
                                + capacityBytes()
                                + " bytes that this node has for such work. Try again.");
            }
        }

        /** The same for a caller with an error of its own. */
        public synchronized boolean tryAdd(long moreBytes, Priority priority) {
            int moreKib = kibFor(bytes + moreBytes) - kibFor(bytes);
            if (moreKib > 0 && !acquire(moreKib, bytes == 0 ? timeout : Duration.ZERO)) {
                return false;
            }
            if (shared != null && moreBytes > 0) {
                if (!shared.tryTake(moreBytes, priority)) {
                    freeKib.release(moreKib);
                    return false;
                }
                sharedBytes += shared.counted(moreBytes);
            }
            bytes += moreBytes;
            usedBytes.addAndGet(moreBytes);
            return true;
        }

        /** Releases all but {@code keptBytes}. */
        public synchronized void shrinkTo(long keptBytes) {
            if (shared != null && keptBytes < sharedBytes) {
                shared.adjust(keptBytes - sharedBytes);
                sharedBytes = keptBytes;
            }
            if (keptBytes < bytes) {
                usedBytes.addAndGet(keptBytes - bytes);
                freeKib.release(kibFor(bytes) - kibFor(keptBytes));
                bytes = keptBytes;
            }
        }

        /** Releases everything. Idempotent. */
        @Override
        public void close() {
            shrinkTo(0);
        }
    }
}
