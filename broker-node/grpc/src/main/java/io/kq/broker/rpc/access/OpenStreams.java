package io.kq.broker.rpc.access;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.kq.broker.login.Login;
import io.kq.broker.login.OpenLogins;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.EndingCall;
import java.time.Duration;

/** Starts streams that end with the token or password that opened them. Any thread. */
record OpenStreams(OpenLogins logins) {

    /**
     * A stream cannot re-authenticate, so it ends after {@code lifetime}, unless that is zero, and
     * the client opens another.
     */
    <Q, A> ServerCall.Listener<Q> start(
            ServerCall<Q, A> call,
            Login login,
            Duration lifetime,
            Access access,
            Metadata headers,
            ServerCallHandler<Q, A> next) {
        EndingCall<Q, A> ending = new EndingCall<>(call);
        ServerCall.Listener<Q> listener = access.start(ending, headers, next);
        String credential = login.means().noun();
        OpenLogins.Watch watch =
                logins.watch(login, lifetime, why -> ending.end(expired(credential, why)));
        return ending.listener(listener, watch::close);
    }

    private static RejectedException expired(String credential, String why) {
        String message = "The " + credential + " that opened this stream " + why + ".";
        return new RejectedException(ErrorCode.TOKEN_EXPIRED, message).indefinite();
    }
}
