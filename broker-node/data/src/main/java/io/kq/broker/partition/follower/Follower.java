package io.kq.broker.partition.follower;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.record.BatchBytes;
import java.util.List;

/**
 * The callbacks through which a replication stream drives a follower replica. A {@code generation}
 * is the sequence number of the subscription that a message belongs to. Any thread may call them.
 */
public interface Follower {

    TopicPartition partition();

    /**
     * The partition by topic id, which differs for a topic that is recreated under the same name.
     */
    TopicIdPartition id();

    /**
     * The leader sent its watermarks, and possibly batches.
     *
     * @param batches in order, valid during the call only
     */
    void pushed(
            long generation,
            int leaderEpoch,
            long highWatermark,
            long logStartOffset,
            List<BatchBytes> batches);

    /** The follower's log diverges from the leader's. This ends the subscription. */
    void diverged(long generation, int leaderEpoch, int epoch, long endOffset);

    /** The leader ended the subscription, or cannot be reached. */
    void lost(long generation);

    /** Whether consumers wait for its high watermark. Never blocks. */
    default boolean hasConsumers() {
        return false;
    }
}
