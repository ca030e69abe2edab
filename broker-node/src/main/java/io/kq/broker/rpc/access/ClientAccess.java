package io.kq.broker.rpc.access;

import io.grpc.ServerInterceptor;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.request.RequestPolicy;
import java.util.function.BooleanSupplier;

/** Applies authentication and the request layer's rules to the gRPC calls of clients. */
public record ClientAccess(
        Authentication authentication,
        OpenLogins logins,
        RequestPolicy policy,
        BooleanSupplier caughtUp) {

    /** The interceptor for every service of the client port. */
    public ServerInterceptor gate() {
        return new StartupGate(
                caughtUp, new AccessGate(authentication, policy, new OpenStreams(logins)));
    }
}
