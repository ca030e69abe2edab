package io.kq.metadata.shard;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.KnownTopics;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.HashSet;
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

    /** The consumer group, which is empty if the group is of another type. */
    public ConsumerGroup consumerGroup() {
        return group.asConsumer();
    }

    /** Whether it has had neither members nor commits for {@code retention} (rule 14). */
    public boolean isAbandoned(Duration retention, long nowMillis) {
        return group.isEmpty()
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
