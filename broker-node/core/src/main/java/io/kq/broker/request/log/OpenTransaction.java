package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;

/**
 * A transaction that has records in a partition, and no marker yet.
 *
 * @param coordinatorEpoch of the producer's last marker in the partition; -1: none
 */
public record OpenTransaction(
        TopicIdPartition partition,
        long producerId,
        short producerEpoch,
        int coordinatorEpoch,
        long firstOffset) {

    /**
     * Whether a marker from another partition commits this transaction. Only a marker that bumped
     * the epoch shows that: on the explicit path, one with the same epoch may be an earlier
     * transaction's.
     */
    public boolean isCommittedBy(TransactionMarker marker) {
        return marker.commit()
                && marker.producerId() == producerId
                && marker.producerEpoch() == producerEpoch + 1
                && marker.coordinatorEpoch() > coordinatorEpoch;
    }
}
