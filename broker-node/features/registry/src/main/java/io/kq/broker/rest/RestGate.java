package io.kq.broker.rest;

import io.kq.broker.access.Caller;
import io.kq.broker.access.LoginPauses;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthenticationException.Means;
import io.kq.broker.login.AuthorizationHeader;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.request.ListenerRole;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.RequestPolicy;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.HttpCredentials;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/** Decides who calls, and keeps out what a web page makes a browser send. Any thread; may block. */
public final class RestGate {

    private final ClientAuthenticator authenticator;
    private final RequestPolicy policy;
    private final Rules rules;
    private final BooleanSupplier caughtUp;
    private final Map<Object, LoginPauses> pauses =
            Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * What a port demands.
     *
     * @param readOnly whether it rejects all changes
     * @param trusted whether a session's certificate is still trusted; a resumed one may not be
     */
    public record Rules(
            AllowedHosts hosts,
            boolean certificatesRequired,
            boolean readOnly,
            Predicate<SSLSession> trusted) {}

    /** {@code caughtUp}: whether the node has caught up with the metadata since its start. */
    public RestGate(
            ClientAuthenticator authenticator,
            RequestPolicy policy,
            Rules rules,
            BooleanSupplier caughtUp) {
        this.authenticator = authenticator;
        this.policy = policy;
        this.rules = rules;
        this.caughtUp = caughtUp;
    }

    /** The context of a call to an endpoint. A failed authentication is audited. */
    RequestContext admit(HttpCall call, Map<String, String> headers, RestRoute route) {
        String method = "rest/" + route.method() + " " + route.pattern();
        String host = headers.getOrDefault("host", "");
        Optional<String> otherHost = rules.hosts().objection(host, "schema.registry.listener");
        if (otherHost.isPresent()) {
            throw new HttpError(421, otherHost.get());
        }
        if (!HttpCall.isSameOrigin(headers, host)) {
            throw new HttpError(403, "Cross-site requests are not allowed.");
        }
        if (rules.readOnly() && route.changes()) {
            throw new HttpError(
                    403,
                    "This port is read-only (console.readonly=true). For changes use"
                            + " schema.registry.listener.");
        }
        if (!caughtUp.getAsBoolean()) {
            // Old metadata may lack users, ACLs and the registry's topic.
            throw new HttpError(503, "The node is starting. Use another node.");
        }
        try {
            Identity identity = identify(call);
            return policy.context(
                    origin(call, headers, method, identity),
                    identity.hasNodeCertificate(),
                    ListenerRole.PLAIN);
        } catch (AuthenticationException failed) {
            policy.record()
                    .unauthenticated(
                            origin(call, headers, method, Identity.ANONYMOUS).caller(),
                            method,
                            failed.means(),
                            failed.rejection().getMessage());
            throw failed.rejection();
        }
    }

    private Identity identify(HttpCall call) throws AuthenticationException {
        HttpCredentials given = HttpCredentials.of(call, rules.trusted());
        if (given.failsHandshake(rules.certificatesRequired())) {
            throw new AuthenticationException(
                    Means.CERTIFICATE,
                    "A trusted client certificate is required. The admin port accepts one only"
                            + " over TLS; schema.registry.listener always does.");
        }
        Optional<Identity> named =
                new AuthorizationHeader(authenticator)
                        .identify(
                                given.authorization().orElse(null),
                                call::host,
                                pauses.computeIfAbsent(
                                        call.connection(), first -> new LoginPauses()),
                                reply -> call.addResponseHeader("WWW-Authenticate", reply));
        return named.isPresent() ? named.get() : authenticator.byConnection(given.certificate());
    }

    private static RequestOrigin origin(
            HttpCall call, Map<String, String> headers, String method, Identity identity) {
        Caller caller =
                identity.caller(call.host(), headers.getOrDefault("user-agent", ""), "", "");
        return new RequestOrigin(
                caller, RequestOrigin.Protocol.HTTP, "", method, call.connection(), false, "");
    }

    /** The {@code WWW-Authenticate} header of a 401. */
    String challenge() {
        String basic = "Basic realm=\"kq\"";
        if (authenticator.acceptsTickets()) {
            return authenticator.acceptsPasswords() ? "Negotiate, " + basic : "Negotiate";
        }
        return authenticator.acceptsPasswords() ? basic : "Bearer";
    }
}
