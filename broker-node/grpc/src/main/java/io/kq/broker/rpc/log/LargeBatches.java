package io.kq.broker.rpc.log;

import io.kq.broker.request.InflightBudget;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.RejectedException;

/**
 * Charges the batches above the usual message size that one fetch stream holds in memory. They are
 * copied whole into the transport, so stalled consumers could otherwise exhaust it.
 */
final class LargeBatches {

    private final InflightBudget.Share share;

    /** Handed to the transport, and not known to be sent. Of the session's drain. */
    private long unsentBytes;

    LargeBatches(InflightBudget.Share share) {
        this.share = share;
    }

    /**
     * Charges a batch before it is copied. Any thread.
     *
     * @throws RejectedException OVERLOADED
     */
    void reserve(long sizeBytes) {
        if (isLarge(sizeBytes) && !share.tryTake(sizeBytes)) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "the node has too many bytes in flight for a batch of " + sizeBytes + " bytes");
        }
    }

    /** A reserved batch is not sent after all. Any thread. */
    void dropped(long sizeBytes) {
        if (isLarge(sizeBytes)) {
            share.give(sizeBytes);
        }
    }

    /** A reserved batch was handed to the transport. Of the session's drain. */
    void handedOver(long sizeBytes) {
        if (isLarge(sizeBytes)) {
            unsentBytes += sizeBytes;
        }
    }

    /** The transport is ready, so it holds no large batch. Of the session's drain. */
    void sent() {
        if (unsentBytes > 0) {
            share.give(unsentBytes);
            unsentBytes = 0;
        }
    }

    private static boolean isLarge(long sizeBytes) {
        return sizeBytes > MessageLimits.MESSAGE_BYTES_MAX;
    }
}
