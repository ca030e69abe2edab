package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.shard.ShardRecord.ClassicAssignmentsChanged;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.metadata.shard.ShardRecord.PendingOffsetsAdded;
import io.kq.metadata.shard.ShardRecord.PendingOffsetsResolved;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * One group while the facts of a batch are applied to it: what many of them change is copied once.
 * Single thread, single use.
 */
final class GroupTransition {

    /** Out of date while {@link #consumer} is set. */
    private Group group;

    /** Null unless records are changing the members of a consumer group. */
    private @Nullable ConsumerTransition consumer;

    private KnownTopics topics;
    private PMap<TopicIdPartition, CommittedOffset> offsets;

    private PendingOffsets pending;
    private final long pendingBytesBefore;

    /** What the offsets take more than before; negative: less. */
    private long addedBytes;

    private long changedAtMillis;

    GroupTransition(GroupImage before) {
        this.group = before.group();
        this.topics = before.topics();
        this.offsets = before.offsets();
        this.pending = before.pending();
        this.pendingBytesBefore = pending.heldBytes();
        this.changedAtMillis = before.changedAtMillis();
    }

    void apply(ShardRecord record) {
        if (record instanceof TopicsKnown known) {
            topics = known.topics();
        } else if (record instanceof OffsetsCommitted committed) {
            commit(committed.offsets());
            pending = pending.minus(committed.offsets().keySet());
        } else if (record instanceof OffsetsRemoved removed) {
            removed.partitions().forEach(at -> addedBytes -= held(at));
            offsets = offsets.minusAll(removed.partitions());
            pending = pending.minus(removed.partitions());
        } else if (record instanceof PendingOffsetsAdded added) {
            pending = pending.plus(added.transaction(), added.offsets());
        } else if (record instanceof PendingOffsetsResolved resolved) {
            if (resolved.commit()) {
                commit(pending.of(resolved.transaction()));
            }
            pending = pending.resolve(resolved.transaction(), resolved.commit());
        } else {
            applyMembership(record);
        }
    }

    private void commit(Map<TopicIdPartition, CommittedOffset> committed) {
        committed.forEach((at, offset) -> addedBytes += offset.heldBytes() - held(at));
        offsets = offsets.plusAll(committed);
    }

    private void applyMembership(ShardRecord record) {
        if (record instanceof ClassicGroupChanged changed) {
            group = classic().with(changed.status());
            topics = KnownTopics.NONE;
            changedAtMillis = changed.atMillis();
        } else if (record instanceof ClassicMemberChanged changed) {
            group = classic().with(changed.member());
        } else if (record instanceof ClassicAssignmentsChanged changed) {
            for (Map.Entry<String, OpaqueBytes> one : changed.assignments().entrySet()) {
                group = classic().withAssignment(one.getKey(), one.getValue());
            }
        } else if (record instanceof MemberRemoved removed
                && consumer == null
                && group instanceof ClassicGroup classic) {
            group = classic.without(removed.memberId());
        } else {
            if (record instanceof GroupChanged changed) {
                changedAtMillis = changed.atMillis();
            }
            consumer().apply(record);
        }
    }

    private long held(TopicIdPartition partition) {
        CommittedOffset known = offsets.get(partition);
        return known == null ? 0 : known.heldBytes();
    }

    long addedBytes() {
        return addedBytes + pending.heldBytes() - pendingBytesBefore;
    }

    private ConsumerTransition consumer() {
        if (consumer == null) {
            consumer = new ConsumerTransition(group.asConsumer());
        }
        return consumer;
    }

    private ClassicGroup classic() {
        return current().asClassic();
    }

    private Group current() {
        if (consumer != null) {
            group = consumer.done();
            consumer = null;
        }
        return group;
    }

    GroupImage done() {
        return new GroupImage(current(), topics, offsets, pending, changedAtMillis);
    }
}
