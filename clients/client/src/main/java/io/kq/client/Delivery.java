package io.kq.client;

import io.kq.client.share.AcknowledgeType;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A record that is locked to a {@link KqShareConsumer}. Settle it once, with {@link #accept},
 * {@link #release} or {@link #reject}, before the lock expires. These methods do not wait; {@link
 * KqShareConsumer#commit} confirms them. Any thread.
 */
public interface Delivery {

    ConsumerRecord record();

    /** 1 the first time. */
    int deliveryCount();

    /** How long the lock lasts from the delivery, and from each renewal. */
    Duration lockDuration();

    /**
     * Sends an acknowledgement. The future completes on the client's own thread, which must not be
     * blocked, once the broker has stored it.
     *
     * <p>It fails with a {@link RejectedException}. INVALID_RECORD_STATE means that the lock was
     * lost, by expiry or a leader change, and that the record is delivered again. If the exception
     * is not {@link RejectedException#definite definite}, the acknowledgement may have been stored.
     *
     * @throws IllegalStateException if this delivery has already been settled
     */
    CompletableFuture<Void> acknowledge(AcknowledgeType type);

    /** The record is processed, and is never delivered again. */
    default void accept() {
        var unused = acknowledge(AcknowledgeType.ACCEPT);
    }

    /** The record is delivered again after the group's backoff, up to the delivery limit. */
    default void release() {
        var unused = acknowledge(AcknowledgeType.RELEASE);
    }

    /**
     * Releases the record with this delay in place of the group's backoff. The future is as that of
     * {@link #acknowledge}; INVALID_ARGUMENT means that the delay exceeds {@code
     * group.share.max.release.backoff.ms}.
     *
     * @throws IllegalArgumentException if the delay is negative or more than a day
     */
    default CompletableFuture<Void> retryAfter(Duration delay) {
        throw new UnsupportedOperationException("This delivery cannot choose its retry delay.");
    }

    /** The record is not retried. It goes to the group's dead-letter topic, if there is one. */
    default void reject() {
        var unused = acknowledge(AcknowledgeType.REJECT);
    }

    /** The record is still in progress: its lock starts again. */
    default void renew() {
        var unused = acknowledge(AcknowledgeType.RENEW);
    }
}
