package io.kq.client.properties;

import io.kq.client.properties.PropertyException.Kind;
import io.kq.protocol.config.Quantity;
import io.kq.runtime.text.Property;
import io.kq.runtime.text.TextFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/**
 * Client properties by key, read as typed values. An empty value is the same as none. Every getter
 * throws a {@link PropertyException} that names the file and line. Immutable.
 */
public final class PropertyValues {

    /** A reference for one of Kafka's config providers: {@code ${file:/path:key}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}:]+:[^}]*}");

    /** Any text is valid for these. A group's offsets belong to its name, quotes included. */
    private static final Set<String> NAMES =
            Set.of("client.id", "group.id", "group.instance.id", "auth.user");

    private final Map<String, Property> byKey = new LinkedHashMap<>();

    /** A later property replaces an earlier one with the same key. */
    public PropertyValues(Collection<Property> properties) {
        for (Property property : properties) {
            String key = TextFile.trim(property.key()).toLowerCase(Locale.ROOT);
            byKey.put(KnownKeys.canonical(key), property.withKey(KnownKeys.canonical(key)));
        }
    }

    public List<Property> all() {
        return List.copyOf(byKey.values());
    }

    /** Whether the key is present, even with an empty value. */
    public boolean mentions(String key) {
        return byKey.containsKey(key);
    }

    /** Whether the key has a value. */
    public boolean has(String key) {
        Property property = byKey.get(key);
        return property != null && !property.value().isBlank();
    }

    /**
     * Returns a value as text. Except in an id or user name, a trailing comment, quotes or a lost
     * backslash are an error.
     */
    public Optional<String> text(String key) {
        if (!NAMES.contains(key)) {
            requireUnambiguous(key);
        }
        return secret(key);
    }

    private void requireUnambiguous(String key) {
        Optional<String> ambiguity =
                Optional.ofNullable(byKey.get(key)).flatMap(Property::ambiguity);
        if (ambiguity.isPresent()) {
            throw invalid(key, key + ": " + ambiguity.get(), "");
        }
    }

    /** Returns a warning for each id or user name that may be parsed differently than it looks. */
    public List<String> warnings() {
        return byKey.values().stream()
                .filter(name -> NAMES.contains(name.key()) && name.ambiguity().isPresent())
                .map(name -> name.at(name.key() + ": " + name.ambiguity().orElseThrow() + "."))
                .toList();
    }

    /** A value exactly as Kafka's clients read it. */
    Optional<String> secret(String key) {
        Optional<String> value =
                Optional.ofNullable(byKey.get(key))
                        .map(property -> property.value().strip())
                        .filter(text -> !text.isEmpty());
        if (has("config.providers") && VARIABLE.matcher(value.orElse("")).find()) {
            throw unsupported(
                    key,
                    key + " refers to a config provider, which kq does not support",
                    "write the value itself; for a password, auth.password.file also works");
        }
        return value;
    }

    /**
     * Looks the value up in {@code choices}, ignoring its case. The map's keys must be in lower
     * case.
     */
    public <T> Optional<T> choice(String key, Map<String, T> choices, String expected) {
        return text(key)
                .map(text ->
                        Optional.ofNullable(choices.get(text.toLowerCase(Locale.ROOT)))
                                .orElseThrow(() -> isNot(key, text, expected)));
    }

    public Optional<Boolean> flag(String key) {
        return choice(key, Map.of("true", true, "false", false), "true or false");
    }

    /** A number of bytes, or a size with a unit. */
    public Optional<Long> bytes(String key, long min, long max) {
        String expected = "a number of bytes from " + min + " to " + max;
        return text(key).map(text -> number(key, text, Quantity::bytes, min, max, expected));
    }

    /** A whole number. */
    public Optional<Integer> count(String key, int min, int max) {
        String expected = "a number from " + min + " to " + max;
        return text(key).map(text -> (int) number(key, text, Long::parseLong, min, max, expected));
    }

    /** A number of milliseconds, or a duration with a unit. */
    public Optional<Duration> duration(String key, long minMillis, long maxMillis) {
        String expected = "a number of milliseconds from " + minMillis + " to " + maxMillis;
        return text(key)
                .map(text -> number(key, text, Quantity::millis, minMillis, maxMillis, expected))
                .map(Duration::ofMillis);
    }

    private long number(
            String key,
            String text,
            ToLongFunction<String> parser,
            long min,
            long max,
            String expected) {
        long number;
        try {
            number = parser.applyAsLong(text.startsWith("+") ? text.substring(1) : text);
        } catch (IllegalArgumentException malformed) {
            throw isNot(key, text, expected);
        }
        if (number < min || number > max) {
            throw isNot(key, text, expected);
        }
        return number;
    }

    /**
     * A path; Spring's and OAuth settings write it as a {@code file:} URL. One that exists is not
     * ambiguous, whatever its characters.
     */
    Optional<Path> path(String key) {
        try {
            Optional<Path> path =
                    secret(key).map(text -> Path.of(text.replaceFirst("^file:(//)?", "")));
            if (path.isPresent() && !Files.exists(path.get())) {
                requireUnambiguous(key);
            }
            return path;
        } catch (InvalidPathException e) {
            throw invalid(key, key + " is not a path: " + e.getReason(), "");
        }
    }

    private PropertyException isNot(String key, String text, String expected) {
        return invalid(key, key + ": '" + text + "' is not " + expected, "");
    }

    /** An error at the line of {@code key}. */
    public PropertyException invalid(String key, String problem, String hint) {
        return new PropertyException(Kind.INVALID, at(key, problem), hint);
    }

    /** Like {@link #invalid}, for a feature that kq's clients lack. */
    public PropertyException unsupported(String key, String problem, String hint) {
        return new PropertyException(Kind.UNSUPPORTED, at(key, problem), hint);
    }

    /** Puts the file and line of {@code key}, if it is from a file, before a message. */
    public String at(String key, String message) {
        Property property = byKey.get(key);
        return property == null ? message : property.at(message);
    }
}
