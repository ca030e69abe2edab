package io.kq.metadata.decision.access;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.HeapCost;
import io.kq.runtime.heap.StoreHeap;

/**
 * How many ACLs a cluster may have, and how many entities with quotas. Every node keeps them in
 * memory.
 */
public record AccessLimit(long countMax, StoreHeap heap) {

    /** A limit that no other store affects. */
    public AccessLimit(long countMax) {
        this(countMax, StoreHeap.UNLIMITED);
    }

    /** The same limit, or less while {@code shared} is short. */
    public AccessLimit within(StoreHeap shared) {
        return new AccessLimit(countMax, shared.forAccessRules());
    }

    /**
     * Checks growth only, so that a cluster over the limit can still change and delete entries.
     *
     * @throws RejectedException LIMIT_EXCEEDED
     */
    void check(String entries, int present, int added) {
        long total = (long) present + added;
        long limit = heap.limit(present, countMax, HeapCost.RULE);
        if (added > 0 && total > limit) {
            throw new RejectedException(
                            ErrorCode.LIMIT_EXCEEDED,
                            "The cluster would have "
                                    + total
                                    + " "
                                    + entries
                                    + "; the limit is "
                                    + limit
                                    + (limit < countMax
                                            ? ", because other stores use up max.store.bytes"
                                            : "")
                                    + ". Delete unused ones, or give the nodes more heap"
                                    + " (KQ_HEAP_OPTS).")
                    .with("limit", Long.toString(limit));
        }
    }
}
