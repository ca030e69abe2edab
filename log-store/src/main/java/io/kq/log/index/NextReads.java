package io.kq.log.index;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches the position at which each sequential reader of a log will continue, which saves an index
 * lookup per fetch. An entry can be stale, so the caller must validate it against the batch.
 * Thread-safe.
 */
public final class NextReads {

    /** With more concurrent readers, they evict each other's entries and fall back to the index. */
    private static final int SLOTS = 16;

    private final AtomicReferenceArray<@Nullable SparseEntry> slots =
            new AtomicReferenceArray<>(SLOTS);

    public void put(SparseEntry next) {
        slots.set(slotOf(next.baseOffset()), next);
    }

    /** Returns the cached entry of the batch that starts at {@code offset}, or null. */
    public @Nullable SparseEntry at(long offset) {
        SparseEntry next = slots.get(slotOf(offset));
        return next != null && next.baseOffset() == offset ? next : null;
    }

    private static int slotOf(long offset) {
        return Math.floorMod(Long.hashCode(offset * 0x9E3779B97F4A7C15L), SLOTS);
    }
}
