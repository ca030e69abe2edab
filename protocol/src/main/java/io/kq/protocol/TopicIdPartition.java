package io.kq.protocol;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a partition by its topic's id, as nodes and log directories do. A topic that is
 * recreated under the same name has a different id.
 */
public record TopicIdPartition(UUID topicId, int partition)
        implements Comparable<TopicIdPartition> {

    public TopicIdPartition {
        if (partition < 0) {
            throw new IllegalArgumentException("partition is negative: " + partition);
        }
    }

    /**
     * This and {@link #hashCode} are written out because a record's generated methods are slow
     * until the JIT compiles them. Groups keep maps of thousands of partitions, and use them most
     * when all members join at once.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TopicIdPartition that
                && partition == that.partition
                && topicId.equals(that.topicId);
    }

    @Override
    public int hashCode() {
        return 31 * topicId.hashCode() + partition;
    }

    @Override
    public int compareTo(TopicIdPartition other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topicId + "-" + partition;
    }
}
