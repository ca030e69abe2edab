package io.kq.serde;

/** Names the subject of a key's or value's schema, as Confluent's strategies do. */
@FunctionalInterface
public interface SubjectNames {

    /** {@code TOPIC-value}. */
    SubjectNames TOPIC_VALUE = (topic, type) -> topic + "-value";

    /** {@code TOPIC-key}. */
    SubjectNames TOPIC_KEY = (topic, type) -> topic + "-key";

    /** The qualified name of the record or message, or a JSON Schema's title. */
    SubjectNames RECORD = (topic, type) -> type;

    /** {@code TOPIC-TYPE}. */
    SubjectNames TOPIC_RECORD = (topic, type) -> topic + "-" + type;

    /** The subject for a type in a topic. */
    String subject(String topic, String type);
}
