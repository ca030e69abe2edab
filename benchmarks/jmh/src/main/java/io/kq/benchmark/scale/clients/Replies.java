package io.kq.benchmark.scale.clients;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The requests of a gRPC stream that wait for responses, which arrive in order. Any thread. */
final class Replies {

    private final Queue<CompletableFuture<Void>> pending = new ArrayDeque<>();
    private @Nullable Throwable failure;

    /** Call it before the request is sent. */
    synchronized CompletableFuture<Void> expect() {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        CompletableFuture<Void> reply = new CompletableFuture<>();
        pending.add(reply);
        return reply;
    }

    void succeed() {
        CompletableFuture<Void> oldest;
        synchronized (this) {
            oldest = pending.poll();
        }
        if (oldest != null) {
            oldest.complete(null);
        }
    }

    /** Fails the waiting requests and all later ones. */
    synchronized void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
            pending.forEach(reply -> reply.completeExceptionally(cause));
            pending.clear();
        }
    }
}
