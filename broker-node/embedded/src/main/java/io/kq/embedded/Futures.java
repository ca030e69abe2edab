package io.kq.embedded;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for what the nodes do on their own threads. */
final class Futures {

    private Futures() {}

    /**
     * Waits for all, or for the first failure: the others may be waiting for the node that failed.
     *
     * @param action completes the sentence "cannot ..."
     * @throws IllegalStateException after a failure, the timeout or an interrupt
     */
    static void awaitAll(String action, List<CompletableFuture<?>> all, Duration timeout) {
        CompletableFuture<Void> done =
                CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
        for (CompletableFuture<?> one : all) {
            var _ =
                    one.whenComplete((result, failure) -> {
                        if (failure != null) {
                            done.completeExceptionally(failure);
                        }
                    });
        }
        try {
            done.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new IllegalStateException("cannot " + action + ": " + cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "cannot " + action + " within " + timeout.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("cannot " + action + ": interrupted", e);
        }
    }

    /** Waits for each, also on an interrupted thread, as after a test's timeout. */
    static void awaitEach(String action, List<CompletableFuture<?>> all, Duration timeout) {
        boolean interrupted = Thread.interrupted();
        try {
            awaitAll(
                    action,
                    List.of(CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))),
                    timeout);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
