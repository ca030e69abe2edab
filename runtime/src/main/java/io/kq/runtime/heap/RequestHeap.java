package io.kq.runtime.heap;

import io.kq.runtime.Invariant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The heap that all requests in progress share: whatever stores and connections do not use now.
 * Each kind of work has a limit of its own as well, and takes from both. Any thread; never waits.
 */
public final class RequestHeap {

    /** Nodes in one process share it, as they share the heap. */
    public static final RequestHeap PROCESS = new RequestHeap(MemoryPlan.PROCESS.heapBytes());

    /** Of the heap, this fraction is kept for {@link Priority#HIGH}. */
    private static final int HIGH_PRIORITY_FRACTION = 64;

    /** Who gets memory in a shortage. */
    public enum Priority {
        /** Small requests, such as heartbeats, which should pass under any load. */
        HIGH,
        NORMAL,
        /** Memory that a client may keep for as long as it likes. It gets at most half. */
        LOW
    }

    /** See {@link #subtract}. */
    public interface Retained extends AutoCloseable {
        @Override
        void close();
    }

    private final long heapBytes;
    private final Set<LongSupplier> retained = ConcurrentHashMap.newKeySet();
    private final AtomicLong usedBytes = new AtomicLong();

    /** The part of {@link #usedBytes} that {@link #adjustAdmitted} has recorded. */
    private final AtomicLong admittedBytes = new AtomicLong();

    /** For a heap of this size. */
    public RequestHeap(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /** Until the result is closed, requests do without the bytes that a node retains. */
    public Retained subtract(LongSupplier retainedBytes) {
        retained.add(retainedBytes);
        return () -> retained.remove(retainedBytes);
    }

    public long heapBytes() {
        return heapBytes;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** What all requests may take now. */
    public long limitBytes() {
        long left = heapBytes - HeapShare.RUNTIME.of(heapBytes) - HeapShare.RAFT_LOGS.of(heapBytes);
        for (LongSupplier node : retained) {
            left -= node.getAsLong();
        }
        return Math.max(HeapShare.REQUESTS.of(heapBytes), left);
    }

    /** Takes {@code bytes}, or nothing. The caller later subtracts what was {@link #counted}. */
    public boolean tryTake(long bytes, Priority priority) {
        long after = usedBytes.addAndGet(counted(bytes));
        // The guaranteed share is checked first, because it needs no look at the stores.
        if (after <= allowed(HeapShare.REQUESTS.of(heapBytes), priority)
                || after <= allowedNow(priority)) {
            return true;
        }
        adjust(-counted(bytes));
        return false;
    }

    /** Records a change of the memory that a budget with its own admission holds. */
    public void adjust(long deltaBytes) {
        Invariant.check(usedBytes.addAndGet(deltaBytes) >= 0, "request memory was released twice");
    }

    /** As {@link #adjust}, for the budget that asks {@link #admitsWaiting}. */
    public void adjustAdmitted(long deltaBytes) {
        admittedBytes.addAndGet(deltaBytes);
        adjust(deltaBytes);
    }

    /** Whether {@link #tryTake} would succeed now. */
    private boolean hasRoom(long bytes, Priority priority) {
        boolean fits = tryTake(bytes, priority);
        if (fits) {
            adjust(-counted(bytes));
        }
        return fits;
    }

    /**
     * Whether work that waits for memory may start now. The largest permitted request can exceed
     * what full stores and connections leave, and would wait for ever. So it runs alone, on some of
     * the garbage collector's free space.
     */
    public boolean admitsWaiting(long bytes) {
        boolean idle = usedBytes.get() <= idleBytesMax();
        return (idle && bytes <= HeapLimit.KAFKA_REQUEST_BYTES.of(heapBytes))
                || hasRoom(bytes, Priority.NORMAL);
    }

    /**
     * What {@link #tryTake} records for {@code bytes}: at most half of the heap. Work reserves for
     * its worst case, which a small heap must not rule out altogether.
     */
    public long counted(long bytes) {
        return Math.min(bytes, heapBytes / 2);
    }

    /**
     * A request that runs alone can be a long poll, so what it overdraws must not count against
     * small requests. They keep their reserve beside it and what an idle node uses.
     */
    private long allowedNow(Priority priority) {
        long limit = limitBytes();
        if (priority != Priority.HIGH) {
            return allowed(limit, priority);
        }
        long reserve = heapBytes / HIGH_PRIORITY_FRACTION;
        return Math.max(limit, admittedBytes.get() + idleBytesMax() + reserve);
    }

    private long idleBytesMax() {
        return heapBytes / HIGH_PRIORITY_FRACTION;
    }

    private long allowed(long limit, Priority priority) {
        return switch (priority) {
            case HIGH -> limit;
            case NORMAL -> limit - heapBytes / HIGH_PRIORITY_FRACTION;
            case LOW -> limit / 2;
        };
    }
}
