package io.kq.broker.rpc;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;

/**
 * Told of the work for a unary call. That work keeps the request until it completes, in a queue
 * perhaps, even if the client has cancelled the call.
 */
public interface CallWork {

    /** Of the current call. */
    Context.Key<CallWork> KEY = Context.keyWithDefault("kq-call-work", work -> {});

    /** On the call's thread. */
    void started(CompletableFuture<?> work);
}
