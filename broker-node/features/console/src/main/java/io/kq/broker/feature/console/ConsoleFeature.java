package io.kq.broker.feature.console;

import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.OidcKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.console.Console;
import io.kq.broker.console.Tickets;
import io.kq.broker.console.rpc.Asker;
import io.kq.broker.console.rpc.ConsoleSettings;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.console.rpc.OidcRoutes;
import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.HttpAccess;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.Site;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.listener.LoginRules;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.AuthorizationHeader;
import io.kq.broker.login.ClientAuthenticator;
import io.kq.broker.login.Identity;
import io.kq.broker.request.ListenerRole;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.RequestPolicy;
import io.kq.broker.request.Resource;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Wires up the web console. */
public final class ConsoleFeature {

    private ConsoleFeature() {}

    public static NodeFeature start(FeatureHost host) {
        if (!host.settings().started().get(NodeKeys.CONSOLE_ENABLED)) {
            return NodeFeature.NONE;
        }
        HttpAccess.Port port = host.http().admin();
        RequestPolicy policy = host.requests().policy();
        JsonApi api =
                new JsonApi(
                        host.localServices().channel(),
                        host.history(),
                        asker -> visibleTopics(asker, port.authenticator(), policy),
                        host.environment().parsing(),
                        consoleSettings(host, port.authenticator().rules()),
                        host.clock());
        Console console =
                new Console(
                        api,
                        host.http().singleSignOn().map(OidcRoutes::new),
                        Optional.of(port.authenticator())
                                .filter(ClientAuthenticator::acceptsTickets)
                                .map(login -> new Tickets(login, policy.record())),
                        port.hosts(),
                        port.trusted(),
                        host.clock());
        host.stop().add(Stage.REST, "console", console);
        return NodeFeature.NONE.withSite(Site.CONSOLE, console);
    }

    /** For a user of the console, whom a service has just authenticated. */
    private static Optional<Predicate<String>> visibleTopics(
            Asker asker, ClientAuthenticator login, RequestPolicy policy) {
        Identity identity;
        try {
            Optional<Identity> named =
                    asker.verified().isPresent()
                            ? asker.verified()
                            : new AuthorizationHeader(login)
                                    .identify(
                                            asker.authorization().orElse(null), asker::host, null);
            identity = named.isPresent() ? named.get() : login.byConnection(asker.certificate());
        } catch (AuthenticationException revoked) {
            throw revoked.rejection();
        }
        RequestOrigin origin =
                new RequestOrigin(
                        identity.caller(asker.host(), "", "", ""),
                        RequestOrigin.Protocol.HTTP,
                        "",
                        "history",
                        asker.host(),
                        false,
                        "");
        RequestContext context =
                policy.context(origin, identity.hasNodeCertificate(), ListenerRole.PLAIN);
        return context.aclClient()
                .map(client -> topic -> context.mayDescribe(Resource.topic(topic)));
    }

    private static ConsoleSettings consoleSettings(FeatureHost host, LoginRules logins) {
        Settings settings = host.settings().started();
        return new ConsoleSettings(
                host.version(),
                settings.get(NodeKeys.CONSOLE_READONLY),
                logins.sasl().acceptsPasswords(),
                logins.sasl().acceptsTokens(),
                logins.certificates().demand().name().toLowerCase(Locale.ROOT),
                settings.find(OidcKeys.ISSUER).isPresent(),
                logins.sasl().acceptsTickets());
    }
}
