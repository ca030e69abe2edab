package io.kq.broker;

import io.kq.broker.StopSequence.Stage;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.OidcKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.console.Console;
import io.kq.broker.console.rpc.ConsoleSettings;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.console.rpc.OidcRoutes;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.broker.listener.LoginRules;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.runtime.Clock;
import java.util.Locale;
import java.util.Optional;

/** Wires up the web console. */
final class NodeConsole {

    private NodeConsole() {}

    /** Empty if it is disabled. */
    static Optional<Console> open(
            NodeServices node, NodeAccess access, HistoryReader history, StopSequence stop) {
        Settings settings = node.config().settings();
        if (!settings.get(NodeKeys.CONSOLE_ENABLED)) {
            return Optional.empty();
        }
        Clock clock = node.environment().clock();
        JsonApi api =
                new JsonApi(
                        node.born().server().inner(),
                        history,
                        access::visibleTopics,
                        node.environment().parsing(),
                        consoleSettings(
                                settings, node.config().access().listeners().admin().logins()),
                        clock);

        Console console =
                new Console(
                        api,
                        access.singleSignOn().map(OidcRoutes::new),
                        new AllowedHosts(
                                settings.get(NodeKeys.ADMIN_LISTENER).isLoopback(),
                                settings.get(NodeKeys.HTTP_ALLOWED_HOSTS)),
                        node.born().sockets().ports()::nodeTrusts,
                        clock);
        stop.add(Stage.REST, "console", console);
        return Optional.of(console);
    }

    private static ConsoleSettings consoleSettings(Settings settings, LoginRules logins) {
        return new ConsoleSettings(
                Version.text(),
                settings.get(NodeKeys.CONSOLE_READONLY),
                logins.sasl().acceptsPasswords(),
                logins.sasl().acceptsTokens(),
                logins.certificates().demand().name().toLowerCase(Locale.ROOT),
                settings.find(OidcKeys.ISSUER).isPresent());
    }
}
