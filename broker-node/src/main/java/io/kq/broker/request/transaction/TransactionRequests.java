package io.kq.broker.request.transaction;

import io.kq.broker.request.group.GroupOffsets;
import io.kq.runtime.Clock;

/** The entry point: the transaction operations of a node, shared by its listeners. */
public record TransactionRequests(TransactionWrites writes, TransactionAdmin admin) {

    /**
     * Builds the operations.
     *
     * @param timeoutMillisMax the longest transaction timeout that a producer may choose
     */
    public static TransactionRequests of(
            TransactionRouter router, GroupOffsets offsets, int timeoutMillisMax, Clock clock) {
        return new TransactionRequests(
                new TransactionWrites(router, offsets, timeoutMillisMax),
                new TransactionAdmin(router, clock));
    }
}
