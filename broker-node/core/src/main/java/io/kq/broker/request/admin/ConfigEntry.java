package io.kq.broker.request.admin;

import io.kq.broker.config.SecurityKeys;
import java.util.List;

/**
 * One config of a topic, group or broker.
 *
 * @param value the value in effect; empty if there is none. The first synonym may have it in
 *     another unit.
 * @param readOnly whether it cannot be changed while the node runs
 * @param synonyms every value that is set for it, in order of precedence; never empty
 */
public record ConfigEntry(
        String name, String value, boolean readOnly, String documentation, List<Synonym> synonyms) {

    public ConfigEntry {
        synonyms = List.copyOf(synonyms);
    }

    /** An entry with the value of its first synonym. */
    public ConfigEntry(
            String name, boolean readOnly, String documentation, List<Synonym> synonyms) {
        this(name, synonyms.get(0).value(), readOnly, documentation, synonyms);
    }

    /** Whether the config is a secret. Its values are then empty, even if it is set. */
    public boolean isSensitive() {
        return SecurityKeys.isSecret(name);
    }

    /** Where the value in effect comes from. */
    public Source source() {
        return synonyms.get(0).source();
    }

    /** A value under the name that it was set with. */
    public record Synonym(String name, String value, Source source) {}

    /** Where a value is set, in order of precedence. */
    public enum Source {
        TOPIC,
        GROUP,
        /** For this broker, at runtime. */
        BROKER,
        /** For all brokers, at runtime. */
        ALL_BROKERS,
        /** The node's file, environment or command line. */
        NODE,
        DEFAULT
    }
}
