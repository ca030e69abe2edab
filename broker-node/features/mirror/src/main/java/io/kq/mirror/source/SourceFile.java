package io.kq.mirror.source;

import io.kq.protocol.mirror.MirrorLink;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;

/**
 * A source's address and credentials: the properties of a Kafka client. Equal while the file is
 * unchanged.
 */
public record SourceFile(Path path, Map<String, String> properties) {

    private static final String COPY_USERS = "kq.copy.users";
    private static final String TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";

    /** How the JVM, JAAS and Kafka's configs report one. */
    private static final Pattern MISSING_CLASS =
            Pattern.compile(
                    "(?:ClassNotFoundException:|NoClassDefFoundError:|No LoginModule found for|:"
                            + " Class) ((?:\\w+[./])+[\\w$]+)");

    /** Not the secrets, in which any character is plausible, nor what only a plug-in reads. */
    private static final Set<String> CHECKED_KEYS =
            Stream.concat(
                            AdminClientConfig.configDef().configKeys().values().stream()
                                    .filter(key -> key.type != ConfigDef.Type.PASSWORD)
                                    .map(key -> key.name),
                            Stream.of(
                                    COPY_USERS,
                                    LoginPlugins.DIRECTORY,
                                    "schema.registry.url",
                                    "schema.registry.ssl.truststore.location"))
                    .collect(Collectors.toUnmodifiableSet());

    /** Throws a {@link SourceException} if the file cannot be used. */
    public static SourceFile read(Path directory, String mirror) {
        Path path = directory.resolve(MirrorLink.requireName(mirror) + ".properties");
        Map<String, String> properties = new HashMap<>();
        try {
            PropertiesFile.read(path)
                    .properties()
                    .forEach(one -> properties.put(one.key(), checkedValue(one)));
        } catch (IOException e) {
            throw new SourceException("Cannot read " + path + ": " + FileProblem.of(e));
        }
        if (properties.getOrDefault("bootstrap.servers", "").isBlank()) {
            throw new SourceException(path + " has no bootstrap.servers.");
        }
        return new SourceFile(path, Map.copyOf(properties));
    }

    private static String checkedValue(Property property) {
        String key = property.key();
        if (CHECKED_KEYS.contains(key) && property.ambiguity().isPresent()) {
            throw new SourceException(property.at(key + ": " + property.ambiguity().get() + "."));
        }
        if (key.equals(COPY_USERS) && !property.value().matches("(?i)(true|false)?")) {
            throw new SourceException(property.at(key + " must be true or false."));
        }
        return property.value();
    }

    public Optional<String> find(String key) {
        return Optional.ofNullable(properties.get(key)).filter(value -> !value.isEmpty());
    }

    /** The same with these brokers as its bootstrap servers. */
    SourceFile at(List<SourceCluster.Broker> brokers) {
        Map<String, String> changed = new HashMap<>(properties);
        changed.put(
                "bootstrap.servers",
                brokers.stream()
                        .map(one -> Utils.formatAddress(one.host(), one.port()))
                        .collect(Collectors.joining(",")));
        return new SourceFile(path, changed);
    }

    /** Builds a client from the properties. */
    <T> T open(Function<Map<String, Object>, T> factory) {
        Map<String, Object> config =
                new HashMap<>(
                        Map.of(
                                "client.id",
                                "kq-mirror",
                                "request.timeout.ms",
                                "15000",
                                "metric.reporters",
                                "",
                                "enable.metrics.push",
                                "false"));
        config.putAll(properties);
        config.putIfAbsent("default.api.timeout.ms", config.get("request.timeout.ms"));
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        try {
            Stream.of(OAuthAllowList.values()).forEach(list -> list.allow(this));
            thread.setContextClassLoader(LoginPlugins.loader(this));
            return factory.apply(config);
        } catch (KafkaException | IllegalArgumentException | SecurityException | LinkageError e) {
            throw new SourceException("Cannot use " + path + ": " + explain(e));
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    /** Kafka's messages quote values, and parts of a malformed password, so none is passed on. */
    private String explain(Throwable failure) {
        StringBuilder messages = new StringBuilder();
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause).append(' ');
            root = cause;
        }
        String text = messages.toString();
        Matcher missing = MISSING_CLASS.matcher(text);
        if (missing.find()) {
            return "the class "
                    + missing.group(1).replace('/', '.')
                    + " is missing. Put its jar in "
                    + LoginPlugins.directory(this)
                            .map(Path::toString)
                            .orElse(LoginPlugins.DIRECTORY)
                    + " on every node.";
        }
        for (OAuthAllowList list : OAuthAllowList.values()) {
            if (text.contains(list.property())) {
                return "the JVM property " + list.property() + " does not list its value.";
            }
        }
        if (root instanceof LoginException && find(TOKEN_URL).isPresent()) {
            return "no valid token was issued; check "
                    + TOKEN_URL
                    + " and the client's credentials.";
        }
        String suspects =
                AdminClientConfig.configNames().stream()
                        .filter(key ->
                                text.contains(key)
                                        || (key.endsWith(".location")
                                                && find(key).filter(text::contains).isPresent()))
                        .sorted()
                        .collect(Collectors.joining(", "));
        return "check "
                + (suspects.isEmpty() ? "sasl.jaas.config and the ssl.* properties" : suspects)
                + " ("
                + root.getClass().getSimpleName()
                + ").";
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
