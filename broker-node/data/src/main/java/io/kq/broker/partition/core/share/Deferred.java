package io.kq.broker.partition.core.share;

import java.util.List;

/**
 * Counts of the records that a {@link Deferral} postpones, among the records that the leader has
 * decoded so far.
 *
 * @param scheduled the records whose delivery time has not come
 * @param blocked the records that wait only for an earlier record with their key
 * @param mostBlocked a few of those keys, the one with the most records first
 */
public record Deferred(long scheduled, long blocked, long blockedKeys, List<Key> mostBlocked) {

    public static final Deferred NONE = new Deferred(0, 0, 0, List.of());

    /** A key with {@code blocked} records that wait for the one at {@code offset}. */
    public record Key(RecordKey key, long offset, long blocked) {}
}
