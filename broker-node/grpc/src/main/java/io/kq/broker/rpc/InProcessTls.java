package io.kq.broker.rpc;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import javax.net.ssl.SSLSession;

/**
 * Makes an in-process call appear to have arrived on its HTTP client's TLS session, so that the
 * services authenticate that client's certificate like any other. Any thread.
 */
public final class InProcessTls implements ServerInterceptor {

    private static final InProcessHeader<SSLSession> SESSION =
            new InProcessHeader<>("kq-tls-session-bin", SSLSession.class);

    /** Adds a session to the headers of an in-process call. */
    public static void attach(Metadata headers, SSLSession session) {
        SESSION.put(headers, session);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SSLSession session = SESSION.get(headers).orElse(null);
        if (session == null) {
            return next.startCall(call, headers);
        }
        Attributes attributes =
                call.getAttributes().toBuilder()
                        .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
                        .build();
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public Attributes getAttributes() {
                        return attributes;
                    }
                },
                headers);
    }
}
