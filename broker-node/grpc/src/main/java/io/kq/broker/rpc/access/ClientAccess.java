package io.kq.broker.rpc.access;

import io.grpc.ServerInterceptor;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.request.RequestPolicy;

/** Applies authentication and the request layer's rules to the gRPC calls of clients. */
public record ClientAccess(Authentication authentication, OpenLogins logins, RequestPolicy policy) {

    /** The interceptor for every service of the client port. */
    public ServerInterceptor gate() {
        return new AccessGate(authentication, policy, new OpenStreams(logins));
    }
}
