package io.kq.protocol;

/** The headers of a dead letter (KIP-1191). They follow the record's own, and are UTF-8 text. */
public final class DeadLetterHeaders {

    public static final String PREFIX = "__dlq.errors.";

    public static final String TOPIC = PREFIX + "topic";
    public static final String PARTITION = PREFIX + "partition";
    public static final String OFFSET = PREFIX + "offset";
    public static final String GROUP = PREFIX + "group";
    public static final String DELIVERY_COUNT = PREFIX + "delivery.count";

    /** Why the record became a dead letter. */
    public static final String MESSAGE = PREFIX + "message";

    /** Specific to kq: the id of {@link #TOPIC}, as a UUID. */
    public static final String TOPIC_ID = PREFIX + "topic.id";

    /** Specific to kq: {@code true} if key, value and headers are the record's; else absent. */
    public static final String COPY = PREFIX + "copy";

    private DeadLetterHeaders() {}
}
