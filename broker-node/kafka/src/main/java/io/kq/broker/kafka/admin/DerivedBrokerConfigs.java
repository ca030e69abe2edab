package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.KafkaRelease;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigEntry.Synonym;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.config.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The read-only configs that tools read from a Kafka broker, and that kq lacks or writes in another
 * syntax. They are derived from a broker's description, which may be of another node or version.
 */
final class DerivedBrokerConfigs {

    /** The value types of those that are not settings of kq. */
    static final Map<String, String> TYPES =
            Map.of(
                    "broker.id", "number",
                    "authorizer.class.name", "text",
                    "inter.broker.protocol.version", "text",
                    "log.cleaner.enable", "flag",
                    "offsets.retention.minutes", "number");

    /** Tools only check that it is not empty. */
    private static final String AUTHORIZER = "io.kq.Authorizer";

    /** Kafka's default of both settings in hours, and kq's in other units. */
    private static final String WEEK_HOURS = "168";

    private final SortedMap<String, ConfigEntry> entries = new TreeMap<>();

    private DerivedBrokerConfigs(List<ConfigEntry> described) {
        described.forEach(entry -> entries.put(entry.name(), entry));
    }

    /** {@code described} with the derived configs added or replaced, sorted by name. */
    static List<ConfigEntry> add(
            List<ConfigEntry> described, BrokerImage broker, MetadataImage image) {
        DerivedBrokerConfigs configs = new DerivedBrokerConfigs(described);
        configs.addIdentity(broker, image);
        configs.addListeners(broker);
        configs.addBehaviour();
        return List.copyOf(configs.entries.values());
    }

    private void addIdentity(BrokerImage broker, MetadataImage image) {
        String id = Integer.toString(broker.id());
        put("node.id", id, "node.id");
        put("broker.id", id, "node.id");
        // A new cluster stores its voters a moment after its start.
        boolean votes =
                image.voters().voters().isEmpty()
                        ? value("metadata.peers")
                                .map(peers -> peers.matches("(.*,)?\\s*" + id + "@.*"))
                                .orElse(true)
                        : image.voters().of(broker.id()).isPresent();
        String combined = votes ? "broker,controller" : "broker";
        put("process.roles", broker.controllerOnly() ? "controller" : combined, "process.roles");
        put("inter.broker.protocol.version", KafkaRelease.NAME, "");
    }

    private void addListeners(BrokerImage broker) {
        String own = value("default.listener.name").orElse(BrokerImage.CLIENT_LISTENER);
        boolean mapped =
                value("listener.security.protocol.map")
                        .orElse("")
                        .toUpperCase(Locale.ROOT)
                        .matches("(.*,)?\\s*" + BrokerImage.CLIENT_LISTENER + "\\s*:.*");
        // Kafka names a listener after its protocol, unless the map has it.
        String name = own.equals(BrokerImage.CLIENT_LISTENER) && !mapped ? protocol() : own;
        String bound = name + "://" + value("listeners").orElse("");
        put("listeners", bound + value("named.listeners").map(","::concat).orElse(""), "listeners");

        List<String> advertised = new ArrayList<>();
        for (BrokerImage.Endpoint endpoint : broker.endpoints()) {
            String host =
                    endpoint.host().contains(":") ? "[" + endpoint.host() + "]" : endpoint.host();
            String address = "://" + host + ":" + endpoint.port();
            if (endpoint.listener().equals(BrokerImage.CLIENT_LISTENER)) {
                advertised.add(0, name + address);
            } else if (!endpoint.listener().equals(BrokerImage.NODE_LISTENER)
                    && !endpoint.listener().equalsIgnoreCase(own)) {
                advertised.add(endpoint.listener() + address);
            }
        }
        put("advertised.listeners", String.join(",", advertised), "advertised.listeners");
    }

    private String protocol() {
        boolean sasl =
                isOn("auth.password.enabled")
                        || Stream.of("auth.jwks.file", "auth.jwks.url")
                                .anyMatch(key -> value(key).isPresent());
        return (sasl ? "SASL_" : "") + (value("tls.cert").isPresent() ? "SSL" : "PLAINTEXT");
    }

    private void addBehaviour() {
        put(
                "authorizer.class.name",
                isOn("authorization.enabled") ? AUTHORIZER : "",
                "authorization.enabled");
        put("log.cleaner.enable", "true", "");
        long millis =
                Quantity.millis(value("offsets.retention").orElse("-1").toLowerCase(Locale.ROOT));
        // Kafka has no value for "never".
        long minutes = millis < 0 ? Integer.MAX_VALUE : Duration.ofMillis(millis).toMinutes();
        put(
                "offsets.retention.minutes",
                Long.toString(Math.min(minutes, Integer.MAX_VALUE)),
                "offsets.retention");
        for (String hours : List.of("log.retention.hours", "log.roll.hours")) {
            if (value(hours).isEmpty()) {
                put(hours, WEEK_HOURS, hours);
            }
        }
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(entries.get(name))
                .map(ConfigEntry::value)
                .filter(text -> !text.isEmpty());
    }

    private boolean isOn(String name) {
        return value(name).map(Boolean::parseBoolean).orElse(false);
    }

    /**
     * @param origin the setting that gives it its source and documentation; empty: none
     */
    private void put(String name, String value, String origin) {
        Optional<ConfigEntry> setting = Optional.ofNullable(entries.get(origin));
        Source source = setting.map(ConfigEntry::source).orElse(Source.DEFAULT);
        String documentation =
                setting.map(ConfigEntry::documentation)
                        .orElse("For tools that expect it of a Kafka broker.");
        entries.put(
                name,
                new ConfigEntry(
                        name, true, documentation, List.of(new Synonym(name, value, source))));
    }
}
