package io.kq.metadata.coordinator;

import java.util.concurrent.CompletableFuture;

/** The coordinator's operation queue, for the components that add to it. Loop thread only. */
interface OperationQueue {

    /** Decides the operation in a later batch, and completes {@code reply} on the loop. */
    <R> void enqueue(ShardOperation<R> operation, CompletableFuture<R> reply);

    /** Queues the operation, and returns the future of its response. */
    default <R> CompletableFuture<R> run(ShardOperation<R> operation) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        enqueue(operation, reply);
        return reply;
    }
}
