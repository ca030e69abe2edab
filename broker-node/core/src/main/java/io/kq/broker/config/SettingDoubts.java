package io.kq.broker.config;

import io.kq.runtime.text.Property;
import java.util.Optional;

/**
 * Values that may not mean what they look like. A node uses them as version 0.1.0 does, and warns:
 * refusing one would stop a rolling upgrade, and correcting one could select another directory.
 */
final class SettingDoubts {

    private SettingDoubts() {}

    /** The value of a line. Invisible characters around it are kept if the setting allows them. */
    static String text(ConfigKey<?> key, Property property) {
        String untrimmed = property.untrimmed().strip();
        String trimmed = property.value().strip();
        return !untrimmed.equals(trimmed) && accepts(key, untrimmed) ? untrimmed : trimmed;
    }

    /** What is doubtful about the {@link #text} of a line. */
    static Optional<String> ofLine(ConfigKey<?> key, Property property) {
        String text = text(key, property);
        if (!text.equals(property.value().strip())) {
            return Optional.of("an invisible character at its start or end is part of the value");
        }
        return property.ambiguity().or(() -> ofUnit(key, text));
    }

    /** The same for an environment variable. */
    static Optional<String> ofVariable(ConfigKey<?> key, String text) {
        // Unlike a shell, a container's file of variables keeps quotes.
        return text.matches("([\"']).*\\1")
                ? Optional.of("the quotes are part of the value; remove them")
                : ofUnit(key, text);
    }

    /** Whether a duration that may be as long as a month is written like {@code 1M}. */
    static Optional<String> ofUnit(ConfigKey<?> key, String text) {
        boolean maybeMonths =
                text.strip().matches("\\d+\\s*M")
                        && key.type().name().equals("duration")
                        && accepts(key, "32d");
        return maybeMonths
                ? Optional.of("M means minutes, not months; write m or d")
                : Optional.empty();
    }

    /** A warning about a setting that is used as {@code text}. */
    static String warning(ConfigKey<?> key, String text, String doubt) {
        return key.name()
                + " is read as '"
                + key.shown(text)
                + "': "
                + doubt
                + (key.equals(NodeKeys.DATA_DIRS)
                        ? ". If the node has data there, move it when you correct the value."
                        : ".");
    }

    private static boolean accepts(ConfigKey<?> key, String text) {
        try {
            Object _ = key.type().parser().apply(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
