package io.kq.broker.partition.core.share;

/** The outcome that a member reports for a record that it holds. The ordinals are Kafka's ids. */
public enum AcknowledgeType {
    /** The offset has no record. */
    GAP,
    ACCEPT,
    /** Deliver it again, unless it has reached the delivery limit. */
    RELEASE,
    /** Never deliver it again. */
    REJECT,
    /** Restart its lock. */
    RENEW
}
