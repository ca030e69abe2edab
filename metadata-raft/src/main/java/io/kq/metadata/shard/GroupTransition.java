package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.shard.ShardRecord.ClassicAssignmentsChanged;
import io.kq.metadata.shard.ShardRecord.ClassicGroupChanged;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.GroupRemoved;
import io.kq.metadata.shard.ShardRecord.MemberChanged;
import io.kq.metadata.shard.ShardRecord.MemberRemoved;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.OffsetsRemoved;
import io.kq.metadata.shard.ShardRecord.PendingOffsetsAdded;
import io.kq.metadata.shard.ShardRecord.PendingOffsetsResolved;
import io.kq.metadata.shard.ShardRecord.StreamsGroupChanged;
import io.kq.metadata.shard.ShardRecord.TargetChanged;
import io.kq.metadata.shard.ShardRecord.TargetRemoved;
import io.kq.metadata.shard.ShardRecord.TopicsKnown;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/**
 * Applies the records of one batch to one group. It is mutable, so that a consumer group's maps are
 * copied once and not for each record. A record of another group type replaces the members; the
 * coordinator decides whether it may write one. Single thread, single use.
 */
final class GroupTransition implements ShardRecord.Visitor<GroupTransition> {

    /** Out of date while {@link #consumer} is set. */
    private Group group;

    /** Null unless records are changing the members of a consumer group. */
    private @Nullable ConsumerTransition consumer;

    private KnownTopics topics;
    private PMap<TopicIdPartition, CommittedOffset> offsets;

    private PendingOffsets pending;
    private final long pendingBytesBefore;

    /** The change of the committed offsets' heap size, which may be negative. */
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

    @Override
    public GroupTransition onGroupChanged(GroupChanged record) {
        changedAtMillis = record.atMillis();
        consumer().apply(record);
        return this;
    }

    @Override
    public GroupTransition onGroupRemoved(GroupRemoved record) {
        throw new IllegalStateException("the shard removes a group: " + record);
    }

    @Override
    public GroupTransition onMemberChanged(MemberChanged record) {
        consumer().apply(record);
        return this;
    }

    @Override
    public GroupTransition onMemberRemoved(MemberRemoved record) {
        if (consumer == null && group instanceof ClassicGroup classic) {
            group = classic.without(record.memberId());
        } else if (consumer == null && group instanceof ShareGroup share) {
            group = share.without(record.memberId());
        } else {
            consumer().apply(record);
        }
        return this;
    }

    @Override
    public GroupTransition onTargetChanged(TargetChanged record) {
        consumer().apply(record);
        return this;
    }

    @Override
    public GroupTransition onTargetRemoved(TargetRemoved record) {
        consumer().apply(record);
        return this;
    }

    @Override
    public GroupTransition onStreamsGroupChanged(StreamsGroupChanged record) {
        consumer().apply(record);
        return this;
    }

    @Override
    public GroupTransition onTopicsKnown(TopicsKnown record) {
        topics = record.topics();
        return this;
    }

    @Override
    public GroupTransition onOffsetsCommitted(OffsetsCommitted record) {
        commit(record.offsets());
        pending = pending.minus(record.offsets().keySet());
        return this;
    }

    @Override
    public GroupTransition onOffsetsRemoved(OffsetsRemoved record) {
        record.partitions().forEach(partition -> addedBytes -= heldBytesOf(partition));
        offsets = offsets.minusAll(record.partitions());
        pending = pending.minus(record.partitions());
        return this;
    }

    @Override
    public GroupTransition onClassicGroupChanged(ClassicGroupChanged record) {
        group = classic().with(record.status());
        topics = KnownTopics.NONE;
        changedAtMillis = record.atMillis();
        return this;
    }

    @Override
    public GroupTransition onClassicMemberChanged(ClassicMemberChanged record) {
        group = classic().with(record.member());
        return this;
    }

    @Override
    public GroupTransition onClassicAssignmentsChanged(ClassicAssignmentsChanged record) {
        for (Map.Entry<String, OpaqueBytes> one : record.assignments().entrySet()) {
            group = classic().withAssignment(one.getKey(), one.getValue());
        }
        return this;
    }

    @Override
    public GroupTransition onPendingOffsetsAdded(PendingOffsetsAdded record) {
        pending = pending.plus(record.transaction(), record.offsets());
        return this;
    }

    @Override
    public GroupTransition onPendingOffsetsResolved(PendingOffsetsResolved record) {
        if (record.commit()) {
            commit(pending.of(record.transaction()));
        }
        pending = pending.resolve(record.transaction(), record.commit());
        return this;
    }

    @Override
    public GroupTransition onTransaction(TransactionRecord record) {
        throw new IllegalStateException("not about a group: " + record);
    }

    @Override
    public GroupTransition onShareGroup(ShareGroupRecord record) {
        if (record instanceof ShareGroupRecord.ShareGroupChanged changed) {
            changedAtMillis = changed.atMillis();
        }
        ShareGroup before =
                current() instanceof ShareGroup share ? share : ShareGroup.empty(group.id());
        group = record.match(new ShareGroupTransition(before));
        return this;
    }

    private void commit(Map<TopicIdPartition, CommittedOffset> committed) {
        committed.forEach(
                (partition, offset) -> addedBytes += offset.heldBytes() - heldBytesOf(partition));
        offsets = offsets.plusAll(committed);
    }

    private long heldBytesOf(TopicIdPartition partition) {
        CommittedOffset known = offsets.get(partition);
        return known == null ? 0 : known.heldBytes();
    }

    long addedBytes() {
        return addedBytes + pending.heldBytes() - pendingBytesBefore;
    }

    private ConsumerTransition consumer() {
        if (consumer == null) {
            consumer =
                    new ConsumerTransition(
                            group instanceof ConsumerGroup same
                                    ? same
                                    : ConsumerGroup.empty(group.id(), group.epoch()));
        }
        return consumer;
    }

    private ClassicGroup classic() {
        return current() instanceof ClassicGroup same
                ? same
                : ClassicGroup.empty(group.id(), group.epoch());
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
