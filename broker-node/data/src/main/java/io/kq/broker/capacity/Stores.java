package io.kq.broker.capacity;

import io.kq.runtime.Invariant;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapShare;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.runtime.heap.StoreHeap;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The bounded stores of one node. Any thread. */
public final class Stores {

    private record Registered(Supplier<Usage> usage, LongSupplier total) {}

    private final Map<Store, Registered> registered = new ConcurrentHashMap<>();
    private final MemoryPlan plan;

    public Stores(MemoryPlan plan) {
        this.plan = plan;
    }

    /**
     * Gives a store its gauges, health findings, alerts and log lines, and counts its heap.
     *
     * @param usage called often and on any thread, so it must be quick and take no lock. A limit of
     *     0 hides a store that this node holds but does not limit.
     */
    public void register(Store store, Supplier<Usage> usage) {
        register(store, usage, () -> usage.get().used());
    }

    /**
     * The same for a store whose parts each have a limit.
     *
     * @param total the use of all parts
     */
    public void register(Store store, Supplier<Usage> fullestPart, LongSupplier total) {
        Invariant.check(
                registered.putIfAbsent(store, new Registered(fullestPart, total)) == null,
                "%s is registered twice",
                store);
    }

    private long sharedFreeBytes() {
        Registered shared = registered.get(Store.SHARED_HEAP);
        Usage usage = shared == null ? Usage.NONE : shared.usage().get();
        return usage.limit() <= 0 ? Long.MAX_VALUE : usage.limit() - usage.used();
    }

    /** The heap that the stores share, for their owners. */
    public StoreHeap sharedHeap() {
        // The other half of the reserve is for access rules and each store's guaranteed part.
        long reserve = plan.bytes(HeapShare.STORE_RESERVE) / 2;
        return new StoreHeap(plan, this::sharedFreeBytes, reserve);
    }

    /** The stores that this node has now. */
    public Map<Store, Usage> read() {
        Map<Store, Usage> now = new EnumMap<>(Store.class);
        registered.forEach((store, one) -> now.put(store, one.usage().get()));
        now.values().removeIf(usage -> usage.limit() <= 0);
        return now;
    }

    /** The estimated heap of the stores that count towards {@link Store#SHARED_HEAP}. */
    public long sharedBytes() {
        return heapBytes(true);
    }

    /** The estimated heap of all stores. */
    public long retainedBytes() {
        return heapBytes(false);
    }

    private long heapBytes(boolean sharedOnly) {
        long bytes = 0;
        for (Map.Entry<Store, Registered> entry : registered.entrySet()) {
            Store store = entry.getKey();
            if (store.heapBytesEach() > 0 && (store.sharesHeap() || !sharedOnly)) {
                bytes += store.heapBytesEach() * entry.getValue().total().getAsLong();
            }
        }
        return bytes;
    }
}
