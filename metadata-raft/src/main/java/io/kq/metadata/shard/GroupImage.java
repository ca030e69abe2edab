package io.kq.metadata.shard;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.ShareGroup;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The replicated state of one group of any type. Immutable.
 *
 * @param group the members and their assignments
 * @param topics the topics that the group remembers, in order to recognize new partitions; only a
 *     consumer group tracks them
 * @param offsets the committed offsets
 * @param pending offsets in transactions that have no outcome yet
 * @param changedAtMillis the wall-clock time of the last change of the group's epoch or status. An
 *     empty group has had no members since then
 */
public record GroupImage(
        Group group,
        KnownTopics topics,
        PMap<TopicIdPartition, CommittedOffset> offsets,
        PendingOffsets pending,
        long changedAtMillis) {

    /** A consumer group without members or offsets. */
    static GroupImage empty(String id) {
        return new GroupImage(
                ConsumerGroup.empty(id),
                KnownTopics.NONE,
                HashTreePMap.empty(),
                PendingOffsets.NONE,
                0);
    }

    /**
     * Returns the group as a consumer group. A classic group is returned as an empty one.
     *
     * @throws io.kq.protocol.RejectedException GROUP_NOT_FOUND if it cannot become a consumer group
     */
    public ConsumerGroup consumerGroup() {
        return group.asConsumer();
    }

    /** The group if it is a consumer group, for code that skips other types. */
    public Optional<ConsumerGroup> ifConsumer() {
        return group instanceof ConsumerGroup consumer ? Optional.of(consumer) : Optional.empty();
    }

    /** The group if it is a share group. */
    public Optional<ShareGroup> ifShare() {
        return group instanceof ShareGroup share ? Optional.of(share) : Optional.empty();
    }

    /**
     * Checks that offsets can be committed to the group.
     *
     * @throws io.kq.protocol.RejectedException GROUP_NOT_FOUND
     */
    public void requireCommittedOffsets() {
        var _ = group.asConsumer();
    }

    /**
     * Whether it has had neither members nor commits for {@code retention} (rule 14). As in Kafka,
     * a share group never expires: its consumers would otherwise skip the records that arrived
     * while they were stopped.
     */
    public boolean isAbandoned(Duration retention, long nowMillis) {
        return group.isEmpty()
                && ifShare().isEmpty()
                && pending.isEmpty()
                && nowMillis - lastUsedMillis() >= retention.toMillis();
    }

    /** The heap that its committed and pending offsets take on each voter. */
    long offsetBytes() {
        return offsets.values().stream().mapToLong(CommittedOffset::heldBytes).sum()
                + pending.heldBytes();
    }

    /** The partitions that have a committed or a pending offset. */
    public Set<TopicIdPartition> partitionsWithOffsets() {
        if (pending.isEmpty()) {
            return offsets.keySet();
        }
        Set<TopicIdPartition> all = new HashSet<>(offsets.keySet());
        all.addAll(pending.partitions());
        return all;
    }

    /** The wall-clock time of the group's last change or commit, according to the log. */
    public long lastUsedMillis() {
        long last = changedAtMillis;
        for (CommittedOffset offset : offsets.values()) {
            last = Math.max(last, offset.atMillis());
        }
        return last;
    }
}
