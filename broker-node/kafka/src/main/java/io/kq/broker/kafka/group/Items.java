package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.request.admin.Batches;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.heap.RequestHeap.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Runs the independent items of a batched request, such as its groups. */
public final class Items {

    /** So many run at a time, so that one request cannot fill a coordinator's queue. */
    private static final int CONCURRENT_MAX = 1000;

    /** An ordinary consumer's response is no larger, and has priority. */
    private static final int SMALL_BYTES = 64 << 10;

    /** An estimate of the heap for one element of a result, without its variable parts. */
    static final int ELEMENT_BYTES = 128;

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

    /**
     * The same for results that can be much larger than their items. They are charged to the heap
     * until all are there, and an item whose result finds no room is rejected with OVERLOADED.
     */
    static <I, R> CompletableFuture<List<R>> eachCharged(
            List<I> items,
            Function<I, CompletableFuture<R>> action,
            ToLongFunction<R> heapBytes,
            BiFunction<I, RejectedException, R> rejected) {
        Reservation charged = HeapBudget.within(RequestHeap.PROCESS).open("The response");
        return each(
                        items,
                        item ->
                                action.apply(item)
                                        .thenApply(result -> {
                                            charge(heapBytes.applyAsLong(result), charged);
                                            return result;
                                        }),
                        rejected)
                .whenComplete((results, failure) -> charged.close());
    }

    private static void charge(long bytes, Reservation charged) {
        boolean isSmall = charged.bytes() + bytes <= SMALL_BYTES;
        if (!charged.tryAdd(bytes, isSmall ? Priority.HIGH : Priority.NORMAL)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "The broker has no memory for this part of the response. Try again.");
        }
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
