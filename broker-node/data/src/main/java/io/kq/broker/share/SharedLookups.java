package io.kq.broker.share;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one lookup at a time. All calls during one share the next. Any thread; never blocks. */
final class SharedLookups<T> {

    private final Supplier<CompletableFuture<T>> lookUp;

    // Guarded by this.
    private CompletableFuture<?> latest = completedFuture(null);
    private @Nullable CompletableFuture<T> queued;

    SharedLookups(Supplier<CompletableFuture<T>> lookUp) {
        this.lookUp = lookUp;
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
            latest = result;
            queued = result;
        }
        var unused = previous.whenComplete((done, failure) -> turn.complete(null));
        return result;
    }

    private CompletableFuture<T> start() {
        synchronized (this) {
            queued = null;
        }
        return lookUp.get();
    }
}
