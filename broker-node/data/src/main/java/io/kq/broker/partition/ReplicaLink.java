package io.kq.broker.partition;

import io.kq.protocol.RejectedException;

/**
 * The callbacks through which a leader drives one follower's subscription. They run on any thread,
 * never under a partition lock, and must be short and must not block.
 */
public interface ReplicaLink {

    /** The subscription is accepted. The log is to be pushed from {@code fromOffset}. */
    void onTaken(long fromOffset);

    /** New records were appended. The high watermark is sent with them. */
    void onAppended();

    /** The high watermark or the log start advanced, and must be sent even without records. */
    void onWatermarksMoved();

    /**
     * The follower's log diverges from the leader's. This ends the subscription.
     *
     * @param epoch the largest epoch in the leader's log that is not above the follower's last one
     * @param endOffset the end of that epoch in the leader's log
     */
    void onDiverged(int epoch, long endOffset);

    /** The subscription has ended, or was rejected. */
    void onEnded(RejectedException reason);

    /** Whether consumers read from the follower, and so wait for its high watermark. */
    default boolean hasConsumers() {
        return false;
    }
}
