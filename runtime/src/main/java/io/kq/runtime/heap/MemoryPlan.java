package io.kq.runtime.heap;

/** Every share and limit that follows from the size of a heap. */
public record MemoryPlan(long heapBytes) {

    /** Nodes in one process share the plan, as they share the heap. */
    public static final MemoryPlan PROCESS = new MemoryPlan(Runtime.getRuntime().maxMemory());

    public long bytes(HeapShare share) {
        return share.of(heapBytes);
    }

    /** In bytes or entries, as the limit's name says. */
    public long limit(HeapLimit limit) {
        return limit.of(heapBytes);
    }

    /** The same for a limit of entries. */
    public int count(HeapLimit limit) {
        return (int) Math.min(Integer.MAX_VALUE, limit(limit));
    }
}
