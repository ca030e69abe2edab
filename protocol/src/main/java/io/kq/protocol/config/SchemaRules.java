package io.kq.protocol.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a topic requires of the keys and values of its records. */
public record SchemaRules(String topic, Part key, Part value) {

    /** The configs that these rules come from. */
    public static final Set<TopicConfig> CONFIGS =
            Set.of(
                    TopicConfig.KEY_SCHEMA_VALIDATION,
                    TopicConfig.VALUE_SCHEMA_VALIDATION,
                    TopicConfig.KEY_SUBJECT_NAME_STRATEGY,
                    TopicConfig.VALUE_SUBJECT_NAME_STRATEGY);

    /** How much is checked. */
    public enum Depth {
        NONE,
        ID,
        PAYLOAD
    }

    /** How a record's subject is named. */
    public enum Strategy {
        TOPIC,
        RECORD,
        TOPIC_RECORD
    }

    /**
     * The rule for keys or for values.
     *
     * @param name {@code key} or {@code value}
     */
    public record Part(String name, Depth depth, Strategy strategy) {

        /** Whether the check needs the parsed schema. */
        public boolean needsSchema() {
            return depth == Depth.PAYLOAD || (depth == Depth.ID && strategy != Strategy.TOPIC);
        }
    }

    /** The rules of a topic with these configs, which are in plain form; empty: it has none. */
    public static Optional<SchemaRules> of(String topic, Map<String, String> configs) {
        String none = TopicConfig.VALUE_SCHEMA_VALIDATION.defaultValue();
        String key = configs.getOrDefault(TopicConfig.KEY_SCHEMA_VALIDATION.key(), none);
        String value = configs.getOrDefault(TopicConfig.VALUE_SCHEMA_VALIDATION.key(), none);
        if (key.equals(none) && value.equals(none)) {
            return Optional.empty();
        }
        return Optional.of(
                new SchemaRules(
                        topic,
                        part("key", key, TopicConfig.KEY_SUBJECT_NAME_STRATEGY.text(configs)),
                        part(
                                "value",
                                value,
                                TopicConfig.VALUE_SUBJECT_NAME_STRATEGY.text(configs))));
    }

    private static Part part(String name, String depth, String strategy) {
        return new Part(
                name,
                Depth.valueOf(depth.toUpperCase(Locale.ROOT)),
                Strategy.valueOf(strategy.toUpperCase(Locale.ROOT)));
    }
}
