package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Helpers that run the items of an admin request in batches, and keep the results in order. */
public final class Batches {

    private Batches() {}

    /** The values of all futures, once each has completed. */
    public static <R> CompletableFuture<List<R>> all(List<CompletableFuture<R>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Runs batches of at most {@code sizeMax} items one after the other, and joins their results.
     */
    public static <T, R> CompletableFuture<List<R>> inSequence(
            List<T> items, int sizeMax, Function<List<T>, CompletableFuture<List<R>>> run) {
        List<R> results = new ArrayList<>();
        CompletableFuture<?> previous = completedFuture(results);
        for (int start = 0; start < items.size(); start += sizeMax) {
            List<T> batch = items.subList(start, Math.min(items.size(), start + sizeMax));
            previous = previous.thenCompose(done -> run.apply(batch)).thenAccept(results::addAll);
        }
        return previous.thenApply(done -> results);
    }

    /**
     * Checks each item, and runs those that pass as one batch.
     *
     * @param check returns an item's error, or empty if it may run
     * @return an outcome for every item, in order
     */
    public static <T, R> CompletableFuture<List<Outcome<R>>> checked(
            List<T> items,
            Function<T, Optional<RejectedException>> check,
            Function<List<T>, CompletableFuture<List<Outcome<R>>>> run) {
        SortedMap<Integer, RejectedException> errors = new TreeMap<>();
        List<T> passed = new ArrayList<>();
        for (T item : items) {
            int position = passed.size() + errors.size();
            check.apply(item)
                    .ifPresentOrElse(error -> errors.put(position, error), () -> passed.add(item));
        }
        return run.apply(passed).thenApply(outcomes -> merge(errors, outcomes));
    }

    private static <R> List<Outcome<R>> merge(
            SortedMap<Integer, RejectedException> errors, List<Outcome<R>> outcomes) {
        List<Outcome<R>> merged = new ArrayList<>();
        Iterator<Outcome<R>> next = outcomes.iterator();
        for (int position = 0; position < errors.size() + outcomes.size(); position++) {
            RejectedException error = errors.get(position);
            merged.add(error == null ? next.next() : Outcome.failed(error));
        }
        return merged;
    }
}
