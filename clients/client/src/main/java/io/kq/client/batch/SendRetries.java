package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;

/** Which of a partition's errors are retried, and after what backoff. On the loop. */
final class SendRetries {

    private final boolean idempotent;
    private long notBeforeNanos;

    /** Since the last acknowledgement. */
    private int failures;

    SendRetries(boolean idempotent, long nowNanos) {
        this.idempotent = idempotent;
        this.notBeforeNanos = nowNanos;
    }

    static boolean isSequenceError(ErrorCode code) {
        return code == ErrorCode.OUT_OF_ORDER_SEQUENCE
                || code == ErrorCode.UNKNOWN_PRODUCER_ID
                || code == ErrorCode.FENCED_PRODUCER_EPOCH;
    }

    /** With idempotence, an unknown outcome is resolved by sending the same sequence again. */
    boolean mayRetry(RejectedException error) {
        return error.code().isRetriable()
                || hasStaleMetadata(error)
                || (idempotent && !error.definite());
    }

    /**
     * Some node has reported the topic, so this one lags, as it does just after the topic is
     * created. If the topic is deleted, the partition is abandoned soon. An error that names the
     * principal comes from the ACLs, on which all nodes agree.
     */
    private static boolean hasStaleMetadata(RejectedException error) {
        return error.code().isUnknownPartition() && !error.metadata().containsKey("principal");
    }

    /** The first redirect to another leader is followed at once: it costs one message. */
    void backOff(RejectedException error, long nowNanos) {
        boolean atOnce = failures == 0 && error.code().retry() == ErrorCode.Retry.REFRESH_METADATA;
        long backoffNanos = Backoff.REQUEST.delay(failures++).toNanos();
        notBeforeNanos = nowNanos + (atOnce ? 0 : backoffNanos);
    }

    boolean isBackingOff(long nowNanos) {
        return nowNanos - notBeforeNanos < 0;
    }

    void onNewLeader(long nowNanos) {
        notBeforeNanos = nowNanos;
    }

    void onAcknowledged() {
        failures = 0;
    }
}
