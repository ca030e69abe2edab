package io.kq.client.share;

/** How a share consumer acknowledges a record that it holds. */
public enum AcknowledgeType {
    /** Processed: it is never delivered again. */
    ACCEPT,
    /** Failed: it is delivered again after the group's backoff, up to the delivery limit. */
    RELEASE,
    /** It cannot be processed: it goes to the group's dead-letter topic, if there is one. */
    REJECT,
    /** Still in progress: its lock timeout restarts. */
    RENEW
}
