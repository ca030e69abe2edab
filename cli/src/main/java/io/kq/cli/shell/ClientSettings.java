package io.kq.cli.shell;

import io.kq.cli.failure.CommandFailure;
import io.kq.client.ClientConfig;
import io.kq.client.ClientProperties;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.properties.KnownKeys;
import io.kq.client.properties.LoginProperties;
import io.kq.client.properties.PropertyException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the cluster is, and who says so. A value comes from the first of: option, {@code
 * --command-config} file, environment, profile, default. {@code --profile} turns the environment
 * off.
 *
 * @param origin of the bootstrap servers: an option's, a variable's or a file's name, or {@code
 *     default}
 * @param properties the settings of the file and of {@code --command-property}, for the command
 */
public record ClientSettings(ClientConfig client, String origin, ClientProperties properties) {

    private static final String DEFAULT_SERVER = "127.0.0.1:9092";
    private static final String SERVERS = "bootstrap.servers";
    private static final String TIMEOUT = "request.timeout.ms";
    private static final String VARIABLE = "KQ_BOOTSTRAP_SERVER";
    private static final int DEFAULT_PORT = 9092;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final List<String> CONNECTION_VARIABLES =
            List.of(
                    "KQ_PROFILE",
                    VARIABLE,
                    "KQ_TLS_CA",
                    "KQ_TLS_CERT",
                    "KQ_TLS_KEY",
                    "KQ_TOKEN_FILE",
                    "KQ_USER",
                    "KQ_PASSWORD_FILE");

    static ClientSettings defaults() {
        return new ClientSettings(
                ClientConfig.of(DEFAULT_SERVER), "default", ClientProperties.of(Map.of()));
    }

    /** The variables of this environment that override the current profile. */
    public static List<String> variablesIn(Map<String, String> environment) {
        return CONNECTION_VARIABLES.stream()
                .filter(name -> !text(environment.get(name)).isEmpty())
                .toList();
    }

    /** Whether a profile's value for this key takes effect. */
    public static boolean appliesFromProfile(String key) {
        return KnownKeys.isTls(key)
                || key.matches("bootstrap\\.servers|config\\.providers|(sasl|auth)\\..*");
    }

    /** Only what the command line says: the file, then {@code given}, then the servers option. */
    public static ClientProperties typed(GlobalOptions options, Map<String, String> given) {
        ClientProperties own = own(options, given);
        own.requireKnownKeys();
        Origin servers = servers(options, own, Map.of(), new Origin("default", ""));
        if (servers.name().equals("default")) {
            return own;
        }
        return own.overriddenBy(ClientProperties.of(Map.of(SERVERS, addresses(servers))));
    }

    private static ClientProperties own(GlobalOptions options, Map<String, String> given) {
        if (options.bootstrapServer != null && options.bootstrapServer.isBlank()) {
            throw CommandFailure.usage("--bootstrap-server is empty");
        }
        ClientProperties own = ClientProperties.of(given);
        if (options.commandConfig != null) {
            own = read(Path.of(options.commandConfig)).overriddenBy(own);
        }
        return own;
    }

    /** Kafka's tools ignore unknown keys, so scripts pass them a broker's whole file. */
    private static ClientProperties known(ClientProperties own, Shell shell) {
        try {
            own.requireKnownKeys();
            return own;
        } catch (PropertyException unknown) {
            if (!shell.dialect().isKafka()) {
                throw unknown;
            }
            shell.terminal()
                    .errorLine("WARNING: Unknown properties are ignored: " + unknown.problem());
            return own.only(KnownKeys::isKnown);
        }
    }

    /** Looks it all up. Reads files; opens no connection. */
    static ClientSettings resolve(GlobalOptions options, Map<String, String> given, Shell shell) {
        Map<String, String> variables = shell.terminal().environment();
        ClientProperties own = known(own(options, given), shell);
        if (shell.dialect().isKafka() || LoginProperties.selectsKerberos(own.values())) {
            own = JaasFile.complete(own, variables);
        }
        Krb5File.select(variables);
        Profiles profiles = new Profiles(variables);
        Map<String, String> environment = new HashMap<>(variables);
        Optional<Path> file;
        if (options.profile == null) {
            file = profiles.implied();
        } else {
            file = Optional.of(profiles.existing(options.profile));
            // They were exported for another cluster, which must not get this command.
            CONNECTION_VARIABLES.forEach(environment::remove);
        }
        ClientProperties profile =
                file.map(ClientSettings::read).orElse(ClientProperties.of(Map.of()));
        profile.requireKnownKeys();
        Origin servers =
                servers(
                        options,
                        own,
                        environment,
                        new Origin(file.map(Path::toString).orElse(""), profile));
        Map<String, Object> resolved =
                Map.of(
                        SERVERS,
                        addresses(servers),
                        TIMEOUT,
                        requestTimeout(options, own, shell.dialect()),
                        "client.id",
                        own.get("client.id").orElse("kq-cli"));
        ClientConfig config =
                SecurityDefaults.apply(own, environment, profile)
                        .overriddenBy(ClientProperties.of(resolved))
                        .client();
        return new ClientSettings(
                traceParent(environment).map(config::withTraceParent).orElse(config),
                servers.name(),
                withWarningsOf(profile, own));
    }

    /** A line that the profile overrides is reported too. An empty profile is as good as none. */
    private static ClientProperties withWarningsOf(ClientProperties profile, ClientProperties own) {
        return profile.values().all().isEmpty()
                ? own
                : profile.only(key -> false).overriddenBy(own);
    }

    private static ClientProperties read(Path file) {
        try {
            return ClientProperties.read(file);
        } catch (IOException e) {
            throw UserFiles.unreadable(file, e);
        }
    }

    private static Duration requestTimeout(
            GlobalOptions options, ClientProperties own, Dialect dialect) {
        Optional<String> set = own.get(TIMEOUT);
        Duration timeout =
                dialect.isKafka()
                        ? ClusterWait.setting(own, ClusterWait.API_TIMEOUT)
                        : DEFAULT_TIMEOUT;
        if (options.requestTimeout != null) {
            timeout = Quantity.duration("--request-timeout", options.requestTimeout);
        } else if (set.isPresent()) {
            timeout = Quantity.duration(own.values().at(TIMEOUT, TIMEOUT), set.get());
        }
        if (timeout.isZero()) {
            throw CommandFailure.usage("--request-timeout must be greater than 0");
        }
        return timeout;
    }

    /** A value and who says so. */
    private record Origin(String name, String value, UnaryOperator<String> place) {

        Origin(String name, @Nullable String value) {
            this(name, text(value), message -> message);
        }

        Origin(String name, ClientProperties properties) {
            this(
                    name,
                    properties.get(SERVERS).orElse(""),
                    message -> properties.values().at(SERVERS, message));
        }
    }

    private static Origin servers(
            GlobalOptions options,
            ClientProperties own,
            Map<String, String> environment,
            Origin profile) {
        if (options.bootstrapServer == null
                && own.values().mentions(SERVERS)
                && !own.values().has(SERVERS)) {
            // Falling back would send the command to a cluster that the file was not written for.
            throw own.values().invalid(SERVERS, SERVERS + " is empty", "set it, or remove it");
        }
        return Stream.<Supplier<Origin>>of(
                        () -> new Origin("--bootstrap-server", options.bootstrapServer),
                        () -> new Origin("properties", own),
                        () -> new Origin(VARIABLE, environment.get(VARIABLE)),
                        () -> profile)
                .map(Supplier::get)
                .filter(origin -> !origin.value().isEmpty())
                .findFirst()
                .orElse(new Origin("default", DEFAULT_SERVER));
    }

    /** As tools that start others pass it on; what is not one is nobody's fault here. */
    private static Optional<String> traceParent(Map<String, String> environment) {
        return Optional.of(text(environment.get("TRACEPARENT")))
                .filter(ClientConfig::isTraceParent);
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value.strip();
    }

    /** {@code a:1,b} becomes {@code a:1} and {@code b:9092}. */
    private static List<String> addresses(Origin servers) {
        List<String> addresses = new ArrayList<>();
        for (String part : servers.value().split(",", -1)) {
            addresses.add(address(NodeAddress.withoutListenerName(part.strip()), servers));
        }
        return addresses;
    }

    private static String address(String part, Origin whole) {
        int colon = part.lastIndexOf(':');
        boolean bareIpv6 = part.indexOf(':') != colon && !part.contains("]");
        if (part.isEmpty() || bareIpv6) {
            throw badAddress(whole);
        }
        if (colon < 0 || part.endsWith("]")) {
            return part + ":" + DEFAULT_PORT;
        }
        try {
            int port = Integer.parseInt(part.substring(colon + 1));
            if (colon == 0 || port < 1 || port > 65_535) {
                throw badAddress(whole);
            }
        } catch (NumberFormatException e) {
            throw badAddress(whole);
        }
        return part;
    }

    private static CommandFailure badAddress(Origin servers) {
        return CommandFailure.usage(
                servers.place().apply("'" + servers.value() + "' is not HOST:PORT[,HOST:PORT]"));
    }
}
