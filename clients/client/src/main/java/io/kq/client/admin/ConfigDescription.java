package io.kq.client.admin;

import java.util.List;

/**
 * One config with its value.
 *
 * @param readOnly whether it cannot be changed while the node runs
 * @param sensitive whether its value is withheld
 * @param synonyms the value from every source, in order of precedence; the first is in effect
 */
public record ConfigDescription(
        String name,
        String value,
        Source source,
        boolean readOnly,
        boolean sensitive,
        String documentation,
        List<Synonym> synonyms) {

    /** A value and where it comes from. */
    public record Synonym(String name, String value, Source source) {}

    /** Where a value comes from. */
    public enum Source {
        /** A newer node reported a source that this client does not know. */
        UNKNOWN,
        /** Set for the topic. */
        TOPIC,
        /** Set dynamically for the broker. */
        BROKER,
        /** Set dynamically for all brokers. */
        ALL_BROKERS,
        /** Set statically, when the node started. */
        NODE,
        DEFAULT,
        /** Set for the group. */
        GROUP
    }
}
