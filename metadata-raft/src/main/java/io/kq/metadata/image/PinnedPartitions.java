package io.kq.metadata.image;

import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.PartitionsPinned;
import io.kq.protocol.TopicIdPartition;
import java.util.BitSet;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The partitions that the balancer must not move, such as those with a manual assignment, at one
 * bit each. Immutable.
 */
public final class PinnedPartitions {

    static final PinnedPartitions NONE = new PinnedPartitions(TreePMap.empty());

    /** The bit sets are never empty, and never modified once they are in the map. */
    private final PSortedMap<UUID, BitSet> byTopic;

    private PinnedPartitions(PSortedMap<UUID, BitSet> byTopic) {
        this.byTopic = byTopic;
    }

    public boolean contains(TopicIdPartition partition) {
        return of(partition.topicId()).test(partition.partition());
    }

    /** Whether a partition of this topic is pinned, by its index. */
    public IntPredicate of(UUID topicId) {
        BitSet pinned = byTopic.get(topicId);
        return pinned == null ? index -> false : pinned::get;
    }

    PinnedPartitions with(PartitionsPinned record) {
        BitSet old = byTopic.get(record.topicId());
        BitSet pinned = old == null ? new BitSet() : (BitSet) old.clone();
        record.partitions().forEach(index -> pinned.set(index, record.pinned()));
        return pinned.isEmpty()
                ? without(record.topicId())
                : new PinnedPartitions(byTopic.plus(record.topicId(), pinned));
    }

    PinnedPartitions without(UUID topicId) {
        return byTopic.containsKey(topicId) ? new PinnedPartitions(byTopic.minus(topicId)) : this;
    }

    Stream<MetadataRecord> toRecords() {
        return byTopic.entrySet().stream()
                .map(topic ->
                        new PartitionsPinned(
                                topic.getKey(), topic.getValue().stream().boxed().toList(), true));
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof PinnedPartitions that && byTopic.equals(that.byTopic));
    }

    @Override
    public int hashCode() {
        return byTopic.hashCode();
    }

    @Override
    public String toString() {
        return byTopic.toString();
    }
}
