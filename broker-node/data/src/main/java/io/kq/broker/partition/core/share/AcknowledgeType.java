package io.kq.broker.partition.core.share;

/** What a member says about a record that it holds. The order is that of Kafka's ids. */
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
