package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent lookups. Only one runs at a time, and all calls that arrive while it runs
 * share the next one, so no caller gets a result that is older than its call. Any thread may call
 * it, and it never blocks.
 */
final class SharedLookups<T> {

    private final Supplier<CompletableFuture<T>> lookUp;
    private final Supplier<CompletableFuture<Void>> pause;

    // The lookup that was started or queued last, with its pause. Guarded by this.
    private CompletableFuture<?> latest = completedFuture(null);
    private @Nullable CompletableFuture<T> queued;

    SharedLookups(Supplier<CompletableFuture<T>> lookUp) {
        this(lookUp, () -> completedFuture(null));
    }

    /**
     * @param pause starts when a lookup has ended, and delays the next one until it completes
     */
    SharedLookups(Supplier<CompletableFuture<T>> lookUp, Supplier<CompletableFuture<Void>> pause) {
        this.lookUp = lookUp;
        this.pause = pause;
    }

    /** The result of a lookup that starts after this call. */
    CompletableFuture<T> next() {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(ready -> start());
        CompletableFuture<?> previous;
        synchronized (this) {
            if (queued != null) {
                return queued;
            }
            previous = latest;
            latest = result.handle((value, failure) -> true).thenCompose(ended -> pause.get());
            queued = result;
        }
        var _ = previous.whenComplete((done, failure) -> turn.complete(null));
        return result;
    }

    private CompletableFuture<T> start() {
        synchronized (this) {
            queued = null;
        }
        return lookUp.get();
    }
}
