package io.kq.broker.feature;

import io.kq.broker.access.OidcClient;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpLimits;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * What an HTTP site needs to admit its callers.
 *
 * @param registry empty without {@code schema.registry.listener}
 * @param caughtUp whether the node has the current users and ACLs
 */
public record HttpAccess(
        Port admin,
        Optional<Port> registry,
        Optional<OidcClient> singleSignOn,
        HttpLimits limits,
        BooleanSupplier caughtUp) {

    /**
     * The security of one port.
     *
     * @param trusted whether a session's client certificate is still trusted
     */
    public record Port(
            ClientAuthenticator authenticator, Predicate<SSLSession> trusted, AllowedHosts hosts) {}
}
