package io.kq.broker.rpc.access;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthorizationHeader;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.rpc.InProcessHeader;
import io.kq.protocol.rpc.CallHeaders;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * Extracts a call's credential: its {@code authorization} header, or else its TLS session.
 *
 * @param listeners the authenticators of the client listeners, by name
 * @param console that of the admin port, whose calls come from within the process
 */
public record Authentication(
        Map<String, ClientAuthenticator> listeners, ClientAuthenticator console) {

    private static final InProcessHeader<Identity> VERIFIED =
            new InProcessHeader<>("kq-identity-bin", Identity.class);

    /** Names the client of an in-process call, whose Kerberos token cannot be verified again. */
    public static void attach(Metadata headers, Identity verified) {
        VERIFIED.put(headers, verified);
    }

    /** How long the login of this call lasts; zero: no limit. */
    Duration lifetime(ServerCall<?, ?> call) {
        return authenticator(call).rules().lifetime();
    }

    private ClientAuthenticator authenticator(ServerCall<?, ?> call) {
        String listener = call.getAttributes().get(AcceptingListener.NAME);
        return listener == null ? console : Objects.requireNonNull(listeners.get(listener));
    }

    Identity of(ServerCall<?, ?> call, Metadata headers) throws AuthenticationException {
        ClientAuthenticator authenticator = authenticator(call);
        Optional<SSLSession> tls =
                Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        authenticator.checkConnection(tls);
        Optional<Identity> verified = VERIFIED.get(headers);
        if (verified.isPresent()) {
            return verified.get();
        }
        Optional<Identity> named =
                new AuthorizationHeader(authenticator)
                        .identify(
                                headers.get(CallHeaders.AUTHORIZATION),
                                () -> CallOrigins.address(call, headers),
                                call.getAttributes().get(LoginPatience.PAUSES));
        return named.isPresent() ? named.get() : authenticator.byConnection(tls);
    }
}
