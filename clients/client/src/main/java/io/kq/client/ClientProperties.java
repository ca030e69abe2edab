package io.kq.client;

import io.kq.client.group.GroupConfig;
import io.kq.client.properties.ClientRole;
import io.kq.client.properties.KnownKeys;
import io.kq.client.properties.LoginProperties;
import io.kq.client.properties.PropertyException;
import io.kq.client.properties.PropertyValues;
import io.kq.client.properties.TlsProperties;
import io.kq.client.share.ShareConfig;
import io.kq.runtime.text.PropertiesFile;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the properties of a Kafka client into kq's configuration records. One set of
 * properties may hold settings for producers, consumers and admin clients, and each method reads
 * only those that it needs. A setting that is absent keeps kq's default. Methods throw a {@link
 * PropertyException} for a value that they cannot use. Instances are immutable.
 */
public final class ClientProperties {

    private static final String SERVERS = "bootstrap.servers";

    private final PropertyValues values;
    private final List<String> fileWarnings;

    private ClientProperties(List<Property> properties, List<String> fileWarnings) {
        this.values = new PropertyValues(properties);
        this.fileWarnings = fileWarnings;
    }

    /**
     * Reads a properties file. Later errors name the line that caused them.
     *
     * @throws IOException if the file is unreadable, or is not a properties file
     */
    public static ClientProperties read(Path file) throws IOException {
        PropertiesFile read = PropertiesFile.read(file);
        // Warn of an empty file, as a failed export leaves: it would silently select the default
        // cluster.
        return new ClientProperties(
                read.properties(),
                read.properties().isEmpty()
                        ? List.of(file + " has no settings.")
                        : read.warnings());
    }

    /**
     * Copies a map or a {@link Properties} with its defaults. As in Kafka, a value may also be a
     * number, a boolean, a class or a list.
     */
    public static ClientProperties of(Map<?, ?> settings) {
        List<Property> all = new ArrayList<>();
        if (settings instanceof Properties properties) {
            properties
                    .stringPropertyNames()
                    .forEach(key -> all.add(Property.of(key, properties.getProperty(key))));
        }
        settings.forEach((key, value) -> {
            if (value != null) {
                all.add(Property.of(String.valueOf(key), text(value)));
            }
        });
        return new ClientProperties(all, List.of());
    }

    private static String text(Object value) {
        if (value instanceof Collection<?> list) {
            return list.stream().map(ClientProperties::text).collect(Collectors.joining(","));
        } else if (value instanceof Duration duration) {
            return Long.toString(duration.toMillis());
        }
        return value instanceof Class<?> type ? type.getName() : value.toString();
    }

    /** Returns these properties merged with those of {@code other}, which take precedence. */
    public ClientProperties overriddenBy(ClientProperties other) {
        return new ClientProperties(
                Stream.concat(values.all().stream(), other.values.all().stream()).toList(),
                Stream.concat(fileWarnings.stream(), other.fileWarnings.stream()).toList());
    }

    /** Returns only the properties whose keys match the predicate. */
    public ClientProperties only(Predicate<String> keys) {
        return new ClientProperties(
                values.all().stream().filter(property -> keys.test(property.key())).toList(),
                fileWarnings);
    }

    /**
     * Returns a setting that the caller interprets, such as {@code key.serializer}, or empty if it
     * is absent or blank.
     */
    public Optional<String> get(String key) {
        return values.text(key);
    }

    /** All values, with typed getters. */
    public PropertyValues values() {
        return values;
    }

    /**
     * Throws for the first key that no kind of client knows, and suggests the key that may have
     * been meant.
     */
    public void requireKnownKeys() {
        for (Property property : values.all()) {
            if (!KnownKeys.isKnown(property.key())) {
                Optional<String> meant = KnownKeys.meant(property.key());
                boolean printable = meant.isPresent() || !mayBeSecret(property);
                throw new PropertyException(
                        PropertyException.Kind.UNKNOWN,
                        property.at(
                                printable
                                        ? "unknown property '" + property.key() + "'"
                                        : "unknown property; write KEY=VALUE, or # for a comment"),
                        meant.orElse(""));
            }
        }
    }

    /** A password on a line of its own is read as a key without a value, or with its padding. */
    private static boolean mayBeSecret(Property property) {
        String key = property.key();
        boolean alone = !property.place().isEmpty() && property.value().matches("=*");
        return !key.matches("[\\p{L}\\d._\\[\\]-]{1,80}") || (alone && !key.matches("\\[.*]"));
    }

    /**
     * Returns one sentence for each setting that is accepted but has no effect. Settings for
     * another kind of client cause no warning if they come from a file, or if the role is {@code
     * ADMIN}, because an admin client often shares the properties of a producer or consumer.
     */
    public List<String> warnings(ClientRole role) {
        List<String> warnings = new ArrayList<>(fileWarnings);
        for (Property property : values.all()) {
            String key = property.key();
            boolean forOthers =
                    (role == ClientRole.ADMIN || !property.place().isEmpty())
                            && KnownKeys.isKnown(key)
                            && !KnownKeys.belongsTo(role, key);
            if (!forOthers && !KnownKeys.takesEffect(role, key)) {
                warnings.add("'" + key + "' has no effect in kq.");
            }
        }
        warnings.addAll(values.warnings());
        warnings.addAll(TlsProperties.warnings(values));
        warnings.addAll(LoginProperties.warnings(values));
        if (role == ClientRole.CONSUMER) {
            warnings.addAll(ConsumerTranslation.warnings(values));
        }
        return warnings;
    }

    /**
     * Returns the connection settings. The files that they name are read when a client is opened.
     */
    public ClientConfig client() {
        if (values.has("bootstrap.controllers")) {
            throw values.unsupported(
                    "bootstrap.controllers",
                    "bootstrap.controllers is not supported",
                    "set " + SERVERS + ": every node serves all requests");
        }
        String servers =
                values.text(SERVERS)
                        .orElseThrow(() -> values.invalid(SERVERS, SERVERS + " is not set", ""));
        ClientConfig defaults = ClientConfig.of(servers);
        LoginProperties login = LoginProperties.of(values);
        return new ClientConfig(
                Arrays.stream(servers.split(",")).map(String::strip).toList(),
                values.text("client.id").orElse(defaults.clientId()),
                values.duration("request.timeout.ms", 1, Long.MAX_VALUE)
                        .orElse(defaults.requestTimeout()),
                TlsProperties.of(values),
                login.token(),
                Optional.empty(),
                false,
                login.password());
    }

    /**
     * Returns the producer settings. The producer is idempotent unless {@code acks} or {@code
     * enable.idempotence} rules that out.
     */
    public ProducerConfig producer() {
        return ProducerTranslation.producer(values);
    }

    /** Returns the transaction settings, or empty if {@code transactional.id} is not set. */
    public Optional<TransactionConfig> transaction() {
        return ProducerTranslation.transaction(values);
    }

    /**
     * Returns the consumer's fetch settings.
     *
     * @param reset the policy if {@code auto.offset.reset} is not set; Kafka's default is {@code
     *     LATEST}
     */
    public ConsumerConfig consumer(ConsumerConfig.Reset reset) {
        return ConsumerTranslation.consumer(values, reset);
    }

    /** Returns the group settings, or empty if {@code group.id} is not set. */
    public Optional<GroupConfig> group() {
        return values.text("group.id").map(this::group);
    }

    /** Returns the group settings for the given group id. */
    public GroupConfig group(String id) {
        return ConsumerTranslation.group(values, id);
    }

    /** Returns the settings for a member of this share group. */
    public ShareConfig share(String id, Set<String> topics) {
        return ConsumerTranslation.share(values, id, topics);
    }
}
