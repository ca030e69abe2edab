package io.kq.metadata.coordinator;

import io.kq.metadata.shard.ShardImage;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.HeapLimit;
import io.kq.runtime.heap.StoreHeap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The memory and count limits for the offsets, groups and transactional ids of one coordination
 * shard. Each of these is called a store here. Any thread may call it.
 *
 * @param offsetBytesMax the heap limit of committed offsets. Groups and members may take half as
 *     much, and transactional ids a quarter.
 * @param heap the shard's part of the heap budget that all stores share
 * @param evictsGroups whether idle groups are deleted near a limit: {@code offsets.eviction.enable}
 * @param expiresUnsubscribed whether {@code offsets.retention} also applies to the topics that an
 *     active group no longer subscribes to
 */
public record ShardLimits(
        LongSupplier offsetBytesMax,
        StoreHeap heap,
        BooleanSupplier evictsGroups,
        BooleanSupplier expiresUnsubscribed) {

    /**
     * Returns the limits of one shard. Every voter holds all shards, so each gets an equal part of
     * this process's heap.
     */
    public static ShardLimits ofOneAmong(
            IntSupplier shardCount,
            StoreHeap heap,
            BooleanSupplier evictsGroups,
            BooleanSupplier expiresUnsubscribed) {
        IntSupplier parts = () -> Math.max(1, shardCount.getAsInt());
        long offsetBytes = heap.plan().limit(HeapLimit.OFFSET_BYTES);
        return new ShardLimits(
                () -> offsetBytes / parts.getAsInt(),
                heap.dividedBy(parts),
                evictsGroups,
                expiresUnsubscribed);
    }

    /** The bytes of committed and pending offsets. */
    public Usage offsets(ShardImage image) {
        return new Usage(image.offsetBytes(), offsetBytesMax.getAsLong());
    }

    /** The number of groups. */
    public Usage groups(ShardImage image) {
        return new Usage(image.groups().size(), GroupDecisions.GROUPS_MAX);
    }

    /** The bytes of groups, members and assignments. */
    public Usage members(ShardImage image) {
        return new Usage(image.groupBytes(), offsetBytesMax.getAsLong() / 2);
    }

    /** The bytes of transactional ids and their participants. */
    public Usage transactions(ShardImage image) {
        return new Usage(image.transactions().heldBytes(), offsetBytesMax.getAsLong() / 4);
    }

    /**
     * Returns a store's current limit in bytes. It is lower than the store's own limit if the
     * shared heap budget is running out.
     */
    long limit(Usage store) {
        return heap.limit(store.used(), store.limit(), 1);
    }

    /** A store's limit for existing clients, which may exceed it by 1 / {@code excessFraction}. */
    long limitWithReserve(Usage store, int excessFraction) {
        long excess = Math.min(store.limit() / excessFraction, Long.MAX_VALUE - store.limit());
        return heap.withReserve().limit(store.used(), store.limit() + excess, 1);
    }
}
