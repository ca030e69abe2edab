package io.kq.broker.rpc.access;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.Identity;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.RequestPolicy;

/**
 * Stands before each service of the client port: nobody gets past without a name, a row in {@link
 * AccessTable}, and the rights that it asks for. What a node passes on to another one has been
 * through here; the other one asks nothing again. Any thread; never blocks.
 */
final class AccessGate implements ServerInterceptor {

    private final Authentication authentication;
    private final RequestPolicy policy;
    private final OpenStreams streams;

    AccessGate(Authentication authentication, RequestPolicy policy, OpenStreams streams) {
        this.authentication = authentication;
        this.policy = policy;
        this.streams = streams;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        AccessRule<Q> rule = AccessTable.of(method);
        RequestContext delegator = Access.DELEGATOR.get(headers).orElse(null);
        if (delegator != null && method.getType() == MethodType.UNARY) {
            RequestContext delegated = CallOrigins.withDeadline(delegator.delegated(rule));
            return startUnary(new Access(delegated, rule.operation()), rule, call, headers, next);
        }
        Identity identity = identify(call, headers);
        RequestOrigin origin =
                CallActivity.track(
                        CallOrigins.of(call, headers, identity), call, headers, policy.clients());
        RequestContext context = policy.context(origin, identity.hasNodeCertificate(), rule);
        Access access = new Access(CallOrigins.withDeadline(context), rule.operation());
        if (method.getType() != MethodType.UNARY) {
            return identity.login().isPresent()
                    ? streams.start(
                            call,
                            identity.login().get(),
                            authentication.lifetime(call),
                            access,
                            headers,
                            next)
                    : access.start(call, headers, next);
        }
        return startUnary(access, rule, call, headers, next);
    }

    private static <Q, A> ServerCall.Listener<Q> startUnary(
            Access access,
            AccessRule<Q> rule,
            ServerCall<Q, A> call,
            Metadata headers,
            ServerCallHandler<Q, A> next) {
        if (access.isFull() && !rule.isAuditedByGate()) {
            return access.start(call, headers, next);
        }
        GatedCall<Q, A> gated = new GatedCall<>(call, access, rule);
        return new GatedListener<>(access.start(gated, headers, next), gated);
    }

    private Identity identify(ServerCall<?, ?> call, Metadata headers) {
        try {
            return authentication.of(call, headers);
        } catch (AuthenticationException failed) {
            RequestOrigin origin = CallOrigins.of(call, headers, Identity.ANONYMOUS);
            policy.record()
                    .unauthenticated(
                            origin.caller(),
                            origin.method(),
                            failed.means(),
                            failed.rejection().getMessage());
            throw failed.rejection();
        }
    }

    /** Looks at each request before the service does. */
    private static final class GatedListener<Q> extends SimpleForwardingServerCallListener<Q> {

        private final GatedCall<Q, ?> call;

        GatedListener(ServerCall.Listener<Q> listener, GatedCall<Q, ?> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q request) {
            call.admit(request);
            super.onMessage(request);
        }

        @Override
        public void onHalfClose() {
            try {
                super.onHalfClose();
            } catch (RuntimeException failure) {
                throw call.thrown(failure);
            }
        }

        @Override
        public void onCancel() {
            call.lost();
            super.onCancel();
        }
    }
}
