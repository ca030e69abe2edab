package io.kq.broker.request.route;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.Retries;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Remembers whether any attempt of one request had an unknown outcome. Any thread. */
public final class OutcomeDoubt {

    /**
     * Attempts that have not failed definitely. They count from their start, because the router
     * abandons an attempt at a frozen node without waiting for its end.
     */
    private final AtomicInteger inDoubt = new AtomicInteger();

    public <A> CompletableFuture<A> watch(CompletableFuture<A> attempt) {
        inDoubt.incrementAndGet();
        return attempt.whenComplete((response, failure) -> {
            if (failure != null
                    && Retries.rejection(failure).filter(RejectedException::definite).isPresent()) {
                inDoubt.decrementAndGet();
            }
        });
    }

    /** After an attempt has succeeded: whether an earlier one may also have taken effect. */
    public boolean mayHaveRepeated() {
        return inDoubt.get() > 1;
    }

    /** The request's result, with an indefinite error if an attempt was in doubt. */
    public <A> CompletableFuture<A> applyTo(CompletableFuture<A> result) {
        return result.exceptionallyCompose(failure ->
                failedFuture(
                        Retries.rejection(failure)
                                .filter(error -> inDoubt.get() > 0)
                                .<Throwable>map(RejectedException::indefinite)
                                .orElse(failure)));
    }
}
