package io.kq.broker.rpc.share;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Passes a cancellation back to the work that acquires records, which dependent stages do not. */
final class CancellableCalls {

    private CancellableCalls() {}

    /** Responds with the result of {@code work}, which the end of the call cancels. */
    static <T, A> void respond(
            StreamObserver<A> observer, CompletableFuture<T> work, Function<T, A> response) {
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
        call.setOnCancelHandler(() -> work.cancel(false));
        var _ =
                work.whenComplete((value, failure) -> {
                    if (failure == null) {
                        Answers.one(observer, response.apply(value));
                    } else if (!work.isCancelled()) {
                        observer.onError(failure);
                    }
                });
    }

    /** As {@code thenApply}. A value that comes after a cancellation goes to {@code undo}. */
    static <T, R> CompletableFuture<R> map(
            CompletableFuture<T> source, Function<T, R> mapping, Consumer<T> undo) {
        CompletableFuture<R> result = new CompletableFuture<>();
        var unusedCancellation = result.whenComplete((done, failure) -> source.cancel(false));
        var _ =
                source.thenAccept(
                                value -> {
                                    if (!result.complete(mapping.apply(value))) {
                                        undo.accept(value);
                                    }
                                })
                        .exceptionally(failure -> {
                            result.completeExceptionally(failure);
                            return null;
                        });
        return result;
    }

    /** The future that {@code start} returns, or one that has failed with what it throws. */
    static <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> start) {
        try {
            return start.get();
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }
}
