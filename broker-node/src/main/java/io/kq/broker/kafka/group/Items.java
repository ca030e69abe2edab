package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.request.admin.Batches;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Runs the independent items of a batched request, such as its groups. */
public final class Items {

    /** So many run at a time, so that one request cannot fill a coordinator's queue. */
    private static final int CONCURRENT_MAX = 1000;

    private Items() {}

    /**
     * The results of all items, in order. A bug in any item fails the whole stage.
     *
     * @param rejected the result of an item whose {@code action} throws or fails with a rejection
     */
    public static <I, R> CompletableFuture<List<R>> each(
            List<I> items,
            Function<I, CompletableFuture<R>> action,
            BiFunction<I, RejectedException, R> rejected) {
        return Batches.inSequence(
                items, CONCURRENT_MAX, chunk -> concurrently(chunk, action, rejected));
    }

    private static <I, R> CompletableFuture<List<R>> concurrently(
            List<I> items,
            Function<I, CompletableFuture<R>> action,
            BiFunction<I, RejectedException, R> rejected) {
        List<CompletableFuture<R>> results = new ArrayList<>();
        for (I item : items) {
            results.add(
                    CompletableFuture.completedFuture(item)
                            .thenCompose(action)
                            .exceptionally(failure -> rejected.apply(item, rejection(failure))));
        }
        return Batches.all(results);
    }

    private static RejectedException rejection(Throwable failure) {
        return ErrorMapping.rejectionIn(failure)
                .orElseThrow(() -> new CompletionException(failure));
    }
}
