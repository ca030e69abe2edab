package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The producer id and epoch of the current transaction. A partition gets them once: if it started
 * at sequence 0 again, the leader would acknowledge new records as duplicates. On the loop.
 */
final class TransactionIdentity {

    private final Map<TopicIdPartition, PartitionSender> users = new HashMap<>();
    private @Nullable ProducerIdentity current;

    /** Replaces the identity in all partitions. With null, nothing new is sent. */
    void set(@Nullable ProducerIdentity next) {
        current = next;
        users.values().forEach(PartitionSender::clearIdentity);
        users.clear();
    }

    void giveTo(PartitionSender partition, long nowNanos) {
        if (current == null) {
            return;
        }
        TopicIdPartition key =
                new TopicIdPartition(partition.topicId(), partition.queue().partition());
        if (users.putIfAbsent(key, partition) == null) {
            partition.setIdentity(current);
        } else {
            partition.numbersRefused(
                    new RejectedException(
                            ErrorCode.INVALID_TXN_STATE,
                            "The transaction cannot continue in "
                                    + partition.id()
                                    + " after an earlier error."),
                    nowNanos);
        }
    }
}
