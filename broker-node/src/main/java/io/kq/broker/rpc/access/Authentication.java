package io.kq.broker.rpc.access;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthorizationHeader;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.protocol.rpc.CallHeaders;
import java.util.Optional;

/** Extracts a call's credential: its {@code authorization} header, or else its TLS session. */
record Authentication(ClientAuthenticator authenticator) {

    Identity of(ServerCall<?, ?> call, Metadata headers) throws AuthenticationException {
        Optional<Identity> named =
                new AuthorizationHeader(authenticator)
                        .identify(
                                headers.get(CallHeaders.AUTHORIZATION),
                                () -> CallOrigins.address(call, headers),
                                call.getAttributes().get(LoginPatience.PAUSES));
        return named.isPresent()
                ? named.get()
                : authenticator.byConnection(
                        Optional.ofNullable(
                                call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
    }
}
