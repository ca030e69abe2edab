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
 * A group with all that its shard keeps of it. Immutable.
 *
 * @param group its members and who owns what
 * @param topics what it knows of them; only a consumer group tracks its topics
 * @param offsets what it has committed
 * @param pending offsets in transactions that have no outcome yet
 * @param changedAtMillis when its epoch grew the last time, wall clock: since then at least it has
 *     had no members, if it has none
 */
public record GroupImage(
        Group group,
        KnownTopics topics,
        PMap<TopicIdPartition, CommittedOffset> offsets,
        PendingOffsets pending,
        long changedAtMillis) {

    /** Without members and without offsets. */
    static GroupImage empty(String id) {
        return new GroupImage(
                ConsumerGroup.empty(id),
                KnownTopics.NONE,
                HashTreePMap.empty(),
                PendingOffsets.NONE,
                0);
    }

    /** See {@link Group#asConsumer}. */
    public ConsumerGroup consumerGroup() {
        return group.asConsumer();
    }

    /** The group if it is a consumer group, for code that passes over those of other types. */
    public Optional<ConsumerGroup> ifConsumer() {
        return group instanceof ConsumerGroup consumer ? Optional.of(consumer) : Optional.empty();
    }

    /** The same for a share group. */
    public Optional<ShareGroup> ifShare() {
        return group instanceof ShareGroup share ? Optional.of(share) : Optional.empty();
    }

    /**
     * Checks that offsets can be committed to the group.
     *
     * @throws io.kq.protocol.RejectedException GROUP_NOT_FOUND
     */
    public void requireCommittedOffsets() {
        var unused = group.asConsumer();
    }

    /**
     * Whether it has had neither members nor commits for {@code retention} (rule 14). As in Kafka,
     * a share group never is: a queue would skip the records that arrived while it was stopped.
     */
    public boolean isAbandoned(Duration retention, long nowMillis) {
        return group.isEmpty()
                && ifShare().isEmpty()
                && pending.isEmpty()
                && nowMillis - lastUsedMillis() >= retention.toMillis();
    }

    /** What its offsets take of each voter's memory. */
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

    /** When it had members or commits the last time, as far as is written; wall clock. */
    public long lastUsedMillis() {
        long last = changedAtMillis;
        for (CommittedOffset offset : offsets.values()) {
            last = Math.max(last, offset.atMillis());
        }
        return last;
    }
}
