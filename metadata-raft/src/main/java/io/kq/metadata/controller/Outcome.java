package io.kq.metadata.controller;

import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The success and error callbacks of an operation. Exactly one of them is called, once, on the
 * controller's event loop.
 */
record Outcome<R>(Consumer<R> onReply, Consumer<RejectedException> onRefusal) {

    /** Returns callbacks that complete the future. */
    static <R> Outcome<R> to(CompletableFuture<R> future) {
        return new Outcome<>(future::complete, future::completeExceptionally);
    }

    /** Returns callbacks that do nothing. */
    static <R> Outcome<R> ignored() {
        return new Outcome<>(reply -> {}, error -> {});
    }
}
