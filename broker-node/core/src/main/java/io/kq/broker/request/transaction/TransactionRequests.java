package io.kq.broker.request.transaction;

import io.kq.broker.request.group.GroupOffsets;
import io.kq.runtime.Clock;
import java.util.concurrent.Executor;

/** The entry point: the transaction operations of a node, shared by its listeners. */
public record TransactionRequests(
        TransactionWrites writes, TransactionAdmin admin, TransactionRouter router) {

    /**
     * Builds the operations.
     *
     * @param timeoutMillisMax the longest transaction timeout that a producer may choose
     * @param matcher matches the patterns of listings; it may reject work
     */
    public static TransactionRequests of(
            TransactionRouter router,
            GroupOffsets offsets,
            int timeoutMillisMax,
            Clock clock,
            Executor matcher) {
        return new TransactionRequests(
                new TransactionWrites(router, offsets, timeoutMillisMax),
                new TransactionAdmin(router, clock, matcher),
                router);
    }
}
