package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What has become of each line so far. Every setting of the result passes through {@link #set},
 * which admits no key twice, no secret and no reference to a config provider.
 */
final class Draft {

    static final String NEAREST = " is out of kq's range, so the nearest valid value applies";

    private record Entry(Set<String> settings, Set<String> notes, Set<String> problems) {}

    private record Source(Property line, String value) {}

    private final Map<String, Entry> byLine = new HashMap<>();
    private final Map<String, Source> bySetting = new HashMap<>();
    private final Set<String> withheld = new HashSet<>();
    private final Map<String, Property> properties = new LinkedHashMap<>();
    private final NodeSettings node;

    Draft(NodeSettings node) {
        this.node = node;
    }

    private Entry entry(Property line) {
        return byLine.computeIfAbsent(
                line.key(),
                key ->
                        new Entry(
                                new LinkedHashSet<>(),
                                new LinkedHashSet<>(),
                                new LinkedHashSet<>()));
    }

    /** Adds a setting in place of the line. */
    void set(Property line, String key, String value) {
        if (SecuritySettings.isSecret(key)) {
            properties.putIfAbsent(key, at(line, key, value));
            String variable = "KQ_CONF_" + key.toUpperCase(Locale.ROOT).replace('.', '_');
            note(line, "secrets are not copied; set " + key + " or " + variable);
            return;
        }
        if (withheld.contains(line.key())) {
            return;
        }
        if (KafkaFile.hasReference(value)) {
            refuse(line, "its equivalent " + key + " would refer to a config provider");
            return;
        }
        Source earlier = bySetting.putIfAbsent(key, new Source(line, value));
        if (earlier == null) {
            String accepted = inRange(line, key, value);
            entry(line).settings().add(key + "=" + accepted);
            properties.put(key, at(line, key, accepted));
        } else if (!earlier.value().equals(value)) {
            refuse(line, earlier.line() + " gives " + key + " another value; keep one of the two");
        } else if (!earlier.line().equals(line)) {
            note(line, earlier.line().key() + " gives " + key + " the same value");
        }
    }

    /**
     * The nearest value that a node accepts. One whose change could lose records or admit clients
     * is kept, so that the node rejects it.
     */
    private String inRange(Property line, String key, String value) {
        if (DurabilitySettings.isRelevant(key, true)
                || (key.startsWith("max.connections") && value.equals("0"))) {
            return value;
        }
        boolean unlimited =
                (key.equals("connections.max.idle.ms") && value.matches("-\\d+"))
                        || value.equals(String.valueOf(Double.MAX_VALUE));
        String wanted = unlimited ? String.valueOf(Long.MAX_VALUE) : value;
        String nearest = node.exceededLimit(key, wanted).map(String::valueOf).orElse(wanted);
        if (!nearest.equals(value)) {
            note(line, value + NEAREST);
        }
        return nearest;
    }

    /** Adds a comment. */
    void note(Property line, String text) {
        if (!withheld.contains(line.key())) {
            entry(line).notes().add(text);
        }
    }

    /** Marks the line as unresolved. */
    void refuse(Property line, String problem) {
        if (!withheld.contains(line.key())) {
            entry(line).problems().add(problem);
        }
    }

    /** Ignores whatever else is said of the line, because its value is not known. */
    void withhold(Property line) {
        withheld.add(line.key());
    }

    /** Explains those of the lines that nothing has become of. */
    void noteRest(List<Property> lines, String text) {
        lines.stream().filter(line -> !has(line)).forEach(line -> note(line, text));
    }

    private static Property at(Property line, String key, String value) {
        return new Property(key, value, line.place(), Optional.empty(), value);
    }

    /** All settings with the places of their lines. Unlike the printed result, it has secrets. */
    Map<String, Property> settings() {
        return new LinkedHashMap<>(properties);
    }

    boolean has(Property line) {
        return byLine.containsKey(line.key());
    }

    Optional<Equivalent> of(String key) {
        return Optional.ofNullable(byLine.get(key))
                .map(entry ->
                        new Equivalent(
                                List.copyOf(entry.settings()),
                                List.copyOf(entry.notes()),
                                List.copyOf(entry.problems())));
    }
}
