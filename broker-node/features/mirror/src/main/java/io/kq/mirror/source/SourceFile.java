package io.kq.mirror.source;

import io.kq.protocol.mirror.MirrorLink;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;

/**
 * A source's address and credentials: the properties of a Kafka client. Equal while the file is
 * unchanged.
 */
public record SourceFile(Path path, Map<String, String> properties) {

    private static final String COPY_USERS = "kq.copy.users";

    /** Not the secrets, in which any character is plausible, nor what only a plug-in reads. */
    private static final Set<String> CHECKED_KEYS =
            Stream.concat(
                            AdminClientConfig.configDef().configKeys().values().stream()
                                    .filter(key -> key.type != ConfigDef.Type.PASSWORD)
                                    .map(key -> key.name),
                            Stream.of(
                                    COPY_USERS,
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
        try {
            return factory.apply(config);
        } catch (KafkaException | IllegalArgumentException | SecurityException e) {
            throw new SourceException("Cannot use " + path + ": " + explain(e));
        }
    }

    /** Kafka's messages quote values, and parts of a malformed password, so none is passed on. */
    private String explain(Throwable failure) {
        StringBuilder messages = new StringBuilder();
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage()).append(' ');
            root = cause;
        }
        String text = messages.toString();
        String suspects =
                AdminClientConfig.configNames().stream()
                        .filter(
                                key ->
                                        text.contains(key)
                                                || (key.endsWith(".location")
                                                        && find(key)
                                                                .filter(text::contains)
                                                                .isPresent()))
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
