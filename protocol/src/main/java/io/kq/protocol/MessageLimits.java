package io.kq.protocol;

/** The size limits that clients and nodes agree on. */
public final class MessageLimits {

    /** The maximum size of a gRPC message, unless it carries one large packed batch. */
    public static final int MESSAGE_BYTES_MAX = 4 << 20;

    /** The bytes that a message reserves for the fields around its batch. */
    public static final int ENVELOPE_BYTES = 64 << 10;

    /** The largest batch in an ordinary message, and the largest that version 0.1.0 handles. */
    public static final int ORDINARY_BATCH_BYTES_MAX = MESSAGE_BYTES_MAX - ENVELOPE_BYTES;

    /** The largest batch, whatever {@code max.message.bytes} is: a Kafka consumer's fetch size. */
    public static final int BATCH_BYTES_MAX = 50 << 20;

    /** The maximum of a gRPC message that carries one large packed batch. */
    public static final int BATCH_MESSAGE_BYTES_MAX = BATCH_BYTES_MAX + ENVELOPE_BYTES;

    private static final int ORDINARY_LIMIT_MIN = 1024;

    private MessageLimits() {}

    /** Whether the nodes and Java clients of version 0.1.0 accept this max.message.bytes. */
    public static boolean isOrdinaryBatchLimit(long messageBytesMax) {
        return messageBytesMax >= ORDINARY_LIMIT_MIN && messageBytesMax <= ORDINARY_BATCH_BYTES_MAX;
    }
}
