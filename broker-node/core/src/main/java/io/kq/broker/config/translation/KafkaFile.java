package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The lines of a broker's file, with Kafka's rules for which one applies to a listener. */
final class KafkaFile {

    static final String LISTENER_PREFIX = "listener.name.";

    private static final Pattern ANY_PREFIX =
            Pattern.compile(
                    "^listener\\.name\\.[^.]+\\.((plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?");

    private final Map<String, Property> byKey = new LinkedHashMap<>();

    KafkaFile(List<Property> properties) {
        properties.forEach(property -> byKey.put(property.key(), property));
    }

    Collection<Property> lines() {
        return byKey.values();
    }

    /** The lines that set one of the keys, for all listeners or for one. */
    List<Property> linesOf(Set<String> keys) {
        return lines().stream().filter(line -> keys.contains(unprefixed(line.key()))).toList();
    }

    Optional<Property> find(String key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Empty if the key is not set. */
    String value(String key) {
        return find(key).map(KafkaFile::value).orElse("");
    }

    /** The listener's own line. */
    Optional<Property> findOwn(KafkaListener listener, String key) {
        return find(LISTENER_PREFIX + listener.kafkaName().toLowerCase(Locale.ROOT) + "." + key);
    }

    /** The listener's own line, or else that for all listeners. */
    Optional<Property> find(KafkaListener listener, String key) {
        return findOwn(listener, key).or(() -> find(key));
    }

    /** The line for this mechanism on this listener. */
    Optional<Property> findOwn(KafkaListener listener, String mechanism, String key) {
        return findOwn(listener, mechanism.toLowerCase(Locale.ROOT) + "." + key);
    }

    /** The most specific of the three lines that can apply. */
    Optional<Property> find(KafkaListener listener, String mechanism, String key) {
        return findOwn(listener, mechanism, key).or(() -> find(listener, key));
    }

    static String value(Property line) {
        return line.value().strip();
    }

    /** The entries of a comma-separated value. */
    static List<String> list(String value) {
        return Arrays.stream(value.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** The key without the name of a listener and a mechanism. */
    static String unprefixed(String key) {
        return ANY_PREFIX.matcher(key).replaceFirst("");
    }

    /** Whether the text refers to a config provider, which Kafka resolves and a node does not. */
    static boolean hasReference(String text) {
        return text.contains("${");
    }

    /** Empty unless the value is a whole number. */
    static Optional<Long> number(String value) {
        try {
            return Optional.of(Long.parseLong(value));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
