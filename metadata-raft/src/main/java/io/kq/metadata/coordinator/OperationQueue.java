package io.kq.metadata.coordinator;

import java.util.concurrent.CompletableFuture;

/** A coordinator's queue, as its parts see it. Loop thread only. */
interface OperationQueue {

    /** Decides the operation in a later turn, and completes {@code reply} on the loop. */
    <R> void enqueue(ShardOperation<R> operation, CompletableFuture<R> reply);

    /** The same with a new future. */
    default <R> CompletableFuture<R> run(ShardOperation<R> operation) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        enqueue(operation, reply);
        return reply;
    }
}
