package io.kq.broker.rpc.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.kq.broker.rpc.CallContext;

/** Sets {@link CallContext#LISTENER} for the calls of one client listener. */
record ListenerName(String name) implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        // On the default listener, this avoids attaching a context for each message of a stream.
        if (name.equals(CallContext.LISTENER.get())) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(
                Context.current().withValue(CallContext.LISTENER, name), call, headers, next);
    }
}
