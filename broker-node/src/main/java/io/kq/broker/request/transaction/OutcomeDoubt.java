package io.kq.broker.request.transaction;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.Retries;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;

/** Remembers whether any attempt of one request had an unknown outcome. Any thread. */
final class OutcomeDoubt {

    private volatile boolean inDoubt;

    <A> CompletableFuture<A> watch(CompletableFuture<A> attempt) {
        return attempt.whenComplete(
                (response, failure) -> {
                    if (failure != null
                            && !Retries.rejection(failure)
                                    .map(RejectedException::definite)
                                    .orElse(false)) {
                        inDoubt = true;
                    }
                });
    }

    /** The request's result, with an indefinite error if an attempt was in doubt. */
    <A> CompletableFuture<A> applyTo(CompletableFuture<A> result) {
        return result.exceptionallyCompose(
                failure ->
                        failedFuture(
                                Retries.rejection(failure)
                                        .filter(error -> inDoubt)
                                        .<Throwable>map(RejectedException::indefinite)
                                        .orElse(failure)));
    }
}
