package io.kq.client.group;

import io.kq.protocol.TopicPartition;
import java.util.Set;

/**
 * Receives changes to a group member's assignment, like Kafka's {@code ConsumerRebalanceListener}.
 * The callbacks run within {@code poll}, on the thread that calls it.
 */
public interface AssignmentListener {

    /** Called with newly assigned partitions. The callback may seek in them and pause them. */
    void onAssigned(Set<TopicPartition> partitions);

    /**
     * Called before these partitions move to another member. {@code poll} returns no more of their
     * records, and the callback can still commit their offsets.
     */
    void onRevoked(Set<TopicPartition> partitions);

    /**
     * Called when these partitions were lost without a revocation, possibly long ago. Another
     * member may already own them, so their offsets can no longer be committed.
     */
    default void onLost(Set<TopicPartition> partitions) {
        onRevoked(partitions);
    }

    /** A listener that does nothing. */
    AssignmentListener NONE =
            new AssignmentListener() {
                @Override
                public void onAssigned(Set<TopicPartition> partitions) {}

                @Override
                public void onRevoked(Set<TopicPartition> partitions) {}
            };
}
