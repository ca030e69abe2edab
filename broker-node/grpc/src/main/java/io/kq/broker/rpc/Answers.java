package io.kq.broker.rpc;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import io.kq.broker.census.Scans;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * From futures to answers. Failures are passed on as they are: the server's guard turns a refusal
 * into its status and anything else into INTERNAL.
 */
public final class Answers {

    private Answers() {}

    /** Answers a unary call with what {@code work} comes to. */
    public static <T, R> void unary(
            StreamObserver<R> observer,
            Supplier<CompletableFuture<T>> work,
            Function<T, R> answer) {
        CompletableFuture<T> result = work.get();
        CallWork.KEY.get().started(result);
        var _ =
                result.whenComplete((value, failure) -> {
                    if (failure != null) {
                        observer.onError(failure);
                        return;
                    }
                    R built;
                    try {
                        built = answer.apply(value);
                    } catch (RuntimeException bugOrRefusal) {
                        observer.onError(bugOrRefusal);
                        return;
                    }
                    one(observer, built);
                });
    }

    /** Answers a unary call from a scan thread. The scan sees the call's context. */
    public static <R> void scanned(StreamObserver<R> observer, Scans scans, Supplier<R> scan) {
        unary(observer, () -> scans.run(inCall(scan)), answer -> answer);
    }

    /**
     * Lets another thread run {@code work} in the current call's context, unless the call has
     * ended.
     */
    public static <T> Supplier<T> inCall(Supplier<T> work) {
        Context call = Context.current();
        return () -> {
            if (call.isCancelled()) {
                throw new RejectedException(
                        ErrorCode.DEADLINE_EXCEEDED, "the call ended while it was queued");
            }
            Context previous = call.attach();
            try {
                return work.get();
            } finally {
                call.detach(previous);
            }
        };
    }

    /** Answers a unary call at once. */
    public static <R> void one(StreamObserver<R> observer, R answer) {
        observer.onNext(answer);
        observer.onCompleted();
    }
}
