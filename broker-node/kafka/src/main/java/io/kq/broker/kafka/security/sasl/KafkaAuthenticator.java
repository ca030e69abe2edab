package io.kq.broker.kafka.security.sasl;

import io.kq.broker.clients.ConnectionClients;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.Authenticator;
import io.kq.broker.kafka.ClientSoftware;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.login.OpenLogins;
import io.kq.broker.request.ListenerRole;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.RequestPolicy;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives each request of a Kafka connection the context that a gRPC call with the same credentials
 * would get. A client that starts with a SASL handshake is named by its exchange, and any other by
 * its certificate, as far as its listener allows either.
 */
public final class KafkaAuthenticator implements Authenticator {

    private final Map<String, ClientAuthenticator> listeners;
    private final OpenLogins logins;
    private final RequestPolicy policy;

    /** Takes the authenticator of each client listener, by its name. */
    public KafkaAuthenticator(
            Map<String, ClientAuthenticator> listeners, OpenLogins logins, RequestPolicy policy) {
        this.listeners = Map.copyOf(listeners);
        this.logins = logins;
        this.policy = policy;
    }

    /** The handlers of the two SASL APIs. */
    public List<ApiHandler<?>> handlers() {
        return List.of(new SaslHandshakeHandler(this), new SaslAuthenticateHandler(this));
    }

    @Override
    public RequestContext admit(KafkaConnection connection, ApiKeys api, String clientId) {
        SaslSession session = session(connection);
        if (api == ApiKeys.API_VERSIONS
                || api == ApiKeys.SASL_HANDSHAKE
                || api == ApiKeys.SASL_AUTHENTICATE) {
            return policy.unauthenticated(origin(connection, api, clientId, Identity.ANONYMOUS));
        }
        try {
            Identity identity = session.identify();
            return policy.context(
                    tracked(origin(connection, api, clientId, identity), connection),
                    identity.hasNodeCertificate(),
                    ListenerRole.PLAIN);
        } catch (AuthenticationException failed) {
            session.fail();
            record(origin(connection, api, clientId, Identity.ANONYMOUS), failed);
            throw failed.rejection();
        }
    }

    private RequestOrigin tracked(RequestOrigin origin, KafkaConnection connection) {
        return connection
                .state(ConnectionClients.class, ConnectionClients::new)
                .find(
                        policy.clients(),
                        origin.clientKey(ClientSoftware.of(connection).nameAndVersion()))
                .map(origin::with)
                .orElse(origin);
    }

    @Override
    public boolean isAuthenticated(KafkaConnection connection) {
        return session(connection).isAuthenticated();
    }

    SaslSession session(KafkaConnection connection) {
        return connection.state(
                SaslSession.class,
                () -> new SaslSession(connection, clients(connection), logins, policy.clock()));
    }

    List<String> mechanisms(KafkaConnection connection) {
        return new SaslMechanisms(clients(connection)).names();
    }

    private ClientAuthenticator clients(KafkaConnection connection) {
        return Objects.requireNonNull(listeners.get(connection.listenerName()));
    }

    /** Counts and audits a failed authentication. */
    void record(RequestOrigin origin, AuthenticationException failed) {
        policy.record()
                .unauthenticated(
                        origin.caller(),
                        origin.method(),
                        failed.means(),
                        failed.rejection().getMessage());
    }

    private RequestOrigin origin(
            KafkaConnection connection, ApiKeys api, String clientId, Identity identity) {
        return new RequestOrigin(
                identity.caller(session(connection).address(), clientId, "", ""),
                RequestOrigin.Protocol.KAFKA,
                connection.listenerName(),
                "kafka/" + api.name,
                connection,
                false,
                "");
    }
}
