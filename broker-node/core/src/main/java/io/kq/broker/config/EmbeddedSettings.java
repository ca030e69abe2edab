package io.kq.broker.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.translation.Equivalent;
import io.kq.broker.config.translation.KafkaTranslation;
import io.kq.protocol.Suggestion;
import io.kq.runtime.text.Property;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Translates the Kafka broker settings among those of an embedded node. A test has no operator who
 * could review the translation, so it is applied at once. A node's own settings stay as they are.
 */
public final class EmbeddedSettings {

    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";

    /** Kafka's default, and the listener names of its test kit. */
    private static final String DEFAULT_PROTOCOLS =
            "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL,"
                    + "EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT";

    /** The translation matches whole families of keys, and so would drop a misspelt one. */
    private static final List<String> KAFKA_NAMES = readKafkaNames();

    /** A test's cluster has its own voters, and its records do not outlive the test. */
    private static final Set<String> IRRELEVANT =
            Set.of(
                    "controller.quorum.bootstrap.servers",
                    "zookeeper.connect",
                    "log.cleaner.enable",
                    "remote.log.storage.system.enable");

    private EmbeddedSettings() {}

    /**
     * The same settings in a node's terms. Those that a node does not need are left out, and those
     * that neither kq nor Kafka knows are left for the node to reject.
     *
     * @throws IllegalArgumentException if a setting of Kafka is misspelt or cannot be obeyed
     */
    public static Map<String, String> translate(Map<String, String> settings) {
        Map<String, String> kafkas = kafkasAmong(settings);
        Map<String, String> result = new TreeMap<>(settings);
        result.keySet().removeAll(kafkas.keySet());
        result.keySet().forEach(EmbeddedSettings::rejectIfMisspelt);
        kafkas.keySet().removeAll(IRRELEVANT);

        List<Property> lines = new ArrayList<>();
        kafkas.forEach((key, value) -> lines.add(Property.of(key, value)));
        KafkaTranslation translation = new KafkaTranslation(lines, ConfigSources::isSetting);
        Map<String, Equivalent> equivalents = new TreeMap<>();
        for (Property line : lines) {
            equivalents.put(line.key(), translation.of(line.key()).orElse(unchanged(line)));
        }
        equivalents.values().forEach(EmbeddedSettings::rejectSecuredListeners);
        equivalents.forEach((key, equivalent) -> add(result, key, equivalent));
        // Kafka advertises the port that it was given; so does a node without the setting.
        result.computeIfPresent(ADVERTISED, (key, value) -> value.endsWith(":0") ? null : value);
        return result;
    }

    private static Map<String, String> kafkasAmong(Map<String, String> settings) {
        Map<String, String> kafkas = new TreeMap<>();
        settings.forEach((key, value) -> {
            boolean listeners = key.equals(LISTENERS) || key.equals(ADVERTISED);
            if (listeners ? value.contains("://") : isOnlyKafkas(key)) {
                rejectReference(key, value);
                kafkas.put(key, value);
            }
        });
        if (kafkas.containsKey(ADVERTISED)) {
            kafkas.putIfAbsent(LISTENERS, kafkas.get(ADVERTISED));
        }
        if (kafkas.containsKey(LISTENERS)) {
            kafkas.put(PROTOCOL_MAP, settings.getOrDefault(PROTOCOL_MAP, DEFAULT_PROTOCOLS));
        }
        return kafkas;
    }

    private static boolean isOnlyKafkas(String key) {
        return KAFKA_NAMES.contains(key) && !ConfigSources.isSetting(key);
    }

    /** The translation would leave the setting out. */
    private static void rejectReference(String key, String value) {
        if (value.contains("${")) {
            throw new IllegalArgumentException(
                    "the value of " + key + " has an unresolved ${...}; write the value itself");
        }
    }

    private static void rejectIfMisspelt(String key) {
        if (ConfigSources.isSetting(key)) {
            return;
        }
        List<String> names =
                Stream.concat(KeyCatalog.ALL.stream().map(ConfigKey::name), KAFKA_NAMES.stream())
                        .toList();
        Optional<String> meant = Suggestion.nearest(key, names);
        if (meant.filter(EmbeddedSettings::isOnlyKafkas).isPresent()) {
            throw new IllegalArgumentException(
                    "unknown setting '" + key + "' (did you mean " + meant.get() + "?)");
        }
    }

    private static Equivalent unchanged(Property line) {
        return new Equivalent(List.of(line.key() + "=" + line.value()), List.of(), List.of());
    }

    /** Their translation names certificates and user files that an operator has to provide. */
    private static void rejectSecuredListeners(Equivalent equivalent) {
        if (equivalent.settings().stream().anyMatch(one -> one.startsWith(PROTOCOL_MAP + "="))) {
            throw new IllegalArgumentException(
                    "listeners in Kafka's form must be PLAINTEXT for an embedded node; add a"
                            + " secured one with named.listeners (docs/reference/listeners.md)");
        }
    }

    private static void add(Map<String, String> result, String kafkaKey, Equivalent equivalent) {
        if (!equivalent.problems().isEmpty()) {
            throw new IllegalArgumentException(
                    kafkaKey + " cannot be obeyed: " + String.join("; ", equivalent.problems()));
        }
        for (String setting : equivalent.settings()) {
            String[] parts = setting.split("=", 2);
            String other = result.putIfAbsent(parts[0], parts[1]);
            if (other != null && !other.equals(parts[1])) {
                throw new IllegalArgumentException(
                        kafkaKey + " gives " + parts[0] + " another value; keep one of the two");
            }
        }
    }

    private static List<String> readKafkaNames() {
        try (InputStream in =
                EmbeddedSettings.class.getResourceAsStream("kafka-broker-settings.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
