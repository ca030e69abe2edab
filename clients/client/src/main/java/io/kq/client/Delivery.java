package io.kq.client;

import io.kq.client.share.AcknowledgeType;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A record that is locked to a {@link KqShareConsumer}. Acknowledge it once, with {@link #accept},
 * {@link #release} or {@link #reject}, before the lock expires. These methods do not block; {@link
 * KqShareConsumer#commit} confirms them. Thread-safe.
 */
public interface Delivery {

    ConsumerRecord record();

    /** Returns how often the record has been delivered, starting at 1. */
    int deliveryCount();

    /** How long the lock lasts from the delivery, and from each renewal. */
    Duration lockDuration();

    /**
     * Sends an acknowledgement. The future completes once the broker has stored it, on the client's
     * I/O thread, which must not be blocked.
     *
     * <p>The future fails with a {@link RejectedException}. INVALID_RECORD_STATE means that the
     * lock was lost, by expiry or a leader change, and that the record is delivered again. If the
     * exception is not {@link RejectedException#definite definite}, the acknowledgement may have
     * been stored.
     *
     * @throws IllegalStateException if this delivery has already been accepted, released or
     *     rejected
     */
    CompletableFuture<Void> acknowledge(AcknowledgeType type);

    /** Marks the record as processed, so that it is never delivered again. */
    default void accept() {
        var unused = acknowledge(AcknowledgeType.ACCEPT);
    }

    /** Releases the record for redelivery after the group's backoff, up to the delivery limit. */
    default void release() {
        var unused = acknowledge(AcknowledgeType.RELEASE);
    }

    /**
     * Releases the record with this delay in place of the group's backoff. The future completes
     * like that of {@link #acknowledge}; INVALID_ARGUMENT means that the delay exceeds {@code
     * group.share.max.release.backoff.ms}.
     *
     * @throws IllegalArgumentException if the delay is negative or more than a day
     */
    default CompletableFuture<Void> retryAfter(Duration delay) {
        throw new UnsupportedOperationException("This delivery cannot choose its retry delay.");
    }

    /**
     * Rejects the record, which is not retried. It goes to the group's dead-letter topic, if there
     * is one.
     */
    default void reject() {
        var unused = acknowledge(AcknowledgeType.REJECT);
    }

    /** Restarts the lock timeout of a record that is still being processed. */
    default void renew() {
        var unused = acknowledge(AcknowledgeType.RENEW);
    }
}
