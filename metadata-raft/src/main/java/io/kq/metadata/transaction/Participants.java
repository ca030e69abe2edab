package io.kq.metadata.transaction;

import io.kq.protocol.TopicIdPartition;
import java.util.Collection;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * The partitions and consumer groups that need a transaction's marker. Immutable.
 *
 * @param metadataIndex an index of the metadata log by which all the topics had been created. A
 *     topic is deleted if metadata at least this new lack it; older metadata prove nothing.
 */
public record Participants(
        PSortedSet<TopicIdPartition> partitions, PSortedSet<String> groups, long metadataIndex) {

    public static final Participants NONE = new Participants(TreePSet.empty(), TreePSet.empty(), 0);

    /** Partitions whose topics exist in the metadata at that index. */
    public static Participants of(Collection<TopicIdPartition> partitions, long metadataIndex) {
        return new Participants(TreePSet.from(partitions), TreePSet.empty(), metadataIndex);
    }

    /** The offsets of one consumer group. */
    public static Participants ofGroup(String groupId) {
        return new Participants(TreePSet.empty(), TreePSet.singleton(groupId), 0);
    }

    public boolean isEmpty() {
        return partitions.isEmpty() && groups.isEmpty();
    }

    public boolean containsAll(Participants others) {
        return partitions.containsAll(others.partitions) && groups.containsAll(others.groups);
    }

    public Participants plus(Participants others) {
        return new Participants(
                partitions.plusAll(others.partitions),
                groups.plusAll(others.groups),
                Math.max(metadataIndex, others.metadataIndex));
    }
}
