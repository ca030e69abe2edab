package io.kq.metadata.streams;

/**
 * Why a topology cannot run on the topics that exist.
 *
 * @param detail a sentence that names topics
 */
public record TopicProblem(Kind kind, String detail) {
    /** Named as Kafka's status codes. The names are stored, and shown to clients. */
    public enum Kind {
        MISSING_SOURCE_TOPICS,
        INCORRECTLY_PARTITIONED_TOPICS,
        MISSING_INTERNAL_TOPICS
    }
}
