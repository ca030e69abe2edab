package io.kq.broker.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kq.broker.config.Listener;
import io.kq.runtime.Bugs;

/**
 * Reports the bugs of code that handles another node's responses. gRPC would only cancel the call,
 * which its owner takes for a lost connection.
 */
final class ListenerGuard implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Guarded<>(listener, method.getFullMethodName()), headers);
            }
        };
    }

    private static final class Guarded<A> extends SimpleForwardingClientCallListener<A> {
        private final String method;

        Guarded(ClientCall.Listener<A> listener, String method) {
            super(listener);
            this.method = method;
        }

        @Override
        public void onMessage(A message) {
            run(() -> super.onMessage(message));
        }

        @Override
        public void onReady() {
            run(super::onReady);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            run(() -> super.onClose(status, trailers));
        }

        private void run(Runnable callback) {
            try {
                callback.run();
            } catch (RuntimeException | Error failure) {
                Bugs.reportIfBug("Failed to handle a response method=" + method, failure);
                throw failure;
            }
        }
    }
}
