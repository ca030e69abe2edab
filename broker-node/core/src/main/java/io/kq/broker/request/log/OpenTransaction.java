package io.kq.broker.request.log;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;

/**
 * A transaction that has records in a partition, and no marker yet.
 *
 * @param coordinatorEpoch that of the producer's last marker in the partition; -1 if it has none
 */
public record OpenTransaction(
        TopicIdPartition partition,
        long producerId,
        short producerEpoch,
        int coordinatorEpoch,
        long firstOffset) {

    /**
     * Whether a marker from another partition proves that this transaction committed. Only a marker
     * that bumped the producer epoch does. A client that adds partitions explicitly keeps its epoch
     * across transactions, so a marker with the same epoch may belong to an earlier one.
     */
    public boolean isCommittedBy(TransactionMarker marker) {
        return marker.commit()
                && marker.producerId() == producerId
                && marker.producerEpoch() == producerEpoch + 1
                && marker.coordinatorEpoch() > coordinatorEpoch;
    }
}
