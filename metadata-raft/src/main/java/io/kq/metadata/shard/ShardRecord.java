package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.record.Capability;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.streams.StreamsState;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclClient;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * One change in a coordination shard's log. Each record concerns one group, or is a {@link
 * TransactionRecord}.
 */
public sealed interface ShardRecord
        permits TransactionRecord,
                ShareGroupRecord,
                ShardRecord.GroupChanged,
                ShardRecord.GroupRemoved,
                ShardRecord.MemberChanged,
                ShardRecord.MemberRemoved,
                ShardRecord.TargetChanged,
                ShardRecord.TargetRemoved,
                ShardRecord.StreamsGroupChanged,
                ShardRecord.TopicsKnown,
                ShardRecord.OffsetsCommitted,
                ShardRecord.OffsetsRemoved,
                ShardRecord.ClassicGroupChanged,
                ShardRecord.ClassicMemberChanged,
                ShardRecord.ClassicAssignmentsChanged,
                ShardRecord.PendingOffsetsAdded,
                ShardRecord.PendingOffsetsResolved {

    String groupId();

    /** Calls the visitor's method for this record's type. */
    <R> R accept(Visitor<R> visitor);

    /** One method per type, so that a new type breaks the build wherever it must be handled. */
    interface Visitor<R> {
        R onGroupChanged(GroupChanged record);

        R onGroupRemoved(GroupRemoved record);

        R onMemberChanged(MemberChanged record);

        R onMemberRemoved(MemberRemoved record);

        R onTargetChanged(TargetChanged record);

        R onTargetRemoved(TargetRemoved record);

        R onStreamsGroupChanged(StreamsGroupChanged record);

        R onTopicsKnown(TopicsKnown record);

        R onOffsetsCommitted(OffsetsCommitted record);

        R onOffsetsRemoved(OffsetsRemoved record);

        R onClassicGroupChanged(ClassicGroupChanged record);

        R onClassicMemberChanged(ClassicMemberChanged record);

        R onClassicAssignmentsChanged(ClassicAssignmentsChanged record);

        R onPendingOffsetsAdded(PendingOffsetsAdded record);

        R onPendingOffsetsResolved(PendingOffsetsResolved record);

        R onTransaction(TransactionRecord record);

        R onShareGroup(ShareGroupRecord record);
    }

    /** The lowest {@code metadata.version} at which this record may be written. */
    default int readableFrom() {
        return FeatureLevel.METADATA_FIRST;
    }

    /**
     * A consumer group is created, or its epoch, subscribed partitions or assignment delay have
     * changed. Members with nothing to revoke advance to the epoch, unless later records say
     * otherwise.
     *
     * @param atMillis the wall-clock time of the change
     */
    record GroupChanged(
            String groupId,
            int epoch,
            String reason,
            Map<UUID, Integer> partitionCounts,
            long atMillis)
            implements ShardRecord {
        public GroupChanged {
            partitionCounts = Map.copyOf(partitionCounts);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onGroupChanged(this);
        }
    }

    /** A group is deleted, with its offsets. */
    record GroupRemoved(String groupId) implements ShardRecord {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onGroupRemoved(this);
        }
    }

    /** A consumer group member has joined or changed. */
    record MemberChanged(String groupId, GroupMember member) implements ShardRecord {
        @Override
        public int readableFrom() {
            if (member.info().streams().isPresent()) {
                return Capability.STREAMS_GROUPS.level();
            }
            if (member.info().aclClient().filter(AclClient::rangesEnabled).isPresent()) {
                return Capability.ADDRESS_RANGES.level();
            }
            if (member.info().aclClient().isPresent()) {
                return member.info().aclClient().get().groupsEnabled()
                        ? Capability.USER_GROUPS.level()
                        : Capability.PATTERN_AUTHORIZATION.level();
            }
            return member.info().isClassic()
                    ? Capability.CLASSIC_GROUPS.level()
                    : FeatureLevel.METADATA_FIRST;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onMemberChanged(this);
        }
    }

    /** A member is removed from a group of any type. */
    record MemberRemoved(String groupId, String memberId) implements ShardRecord {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onMemberRemoved(this);
        }
    }

    /**
     * A consumer group member has a new target assignment. It is stored as a {@code
     * ShareChangedRecord}, which is unrelated to share groups.
     */
    record TargetChanged(String groupId, String memberId, Set<TopicIdPartition> partitions)
            implements ShardRecord {
        public TargetChanged {
            partitions = Set.copyOf(partitions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onTargetChanged(this);
        }
    }

    /** The target assignment of a removed consumer group member is deleted. */
    record TargetRemoved(String groupId, String memberId) implements ShardRecord {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onTargetRemoved(this);
        }
    }

    /** A consumer group becomes a streams group, changes as one, or ceases to be one. */
    record StreamsGroupChanged(String groupId, Optional<StreamsState> streams)
            implements ShardRecord {
        @Override
        public int readableFrom() {
            return Capability.STREAMS_GROUPS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onStreamsGroupChanged(this);
        }
    }

    /** Replaces the topics that a group remembers in order to recognize new partitions. */
    record TopicsKnown(String groupId, KnownTopics topics) implements ShardRecord {
        @Override
        public int readableFrom() {
            return topics.restrictedPatterns().isEmpty()
                    ? FeatureLevel.METADATA_FIRST
                    : Capability.PATTERN_AUTHORIZATION.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onTopicsKnown(this);
        }
    }

    /** Offsets are committed. They supersede the pending offsets of the same partitions. */
    record OffsetsCommitted(String groupId, Map<TopicIdPartition, CommittedOffset> offsets)
            implements ShardRecord {
        public OffsetsCommitted {
            offsets = Map.copyOf(offsets);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onOffsetsCommitted(this);
        }
    }

    /** The committed and pending offsets of these partitions are deleted. */
    record OffsetsRemoved(String groupId, Set<TopicIdPartition> partitions) implements ShardRecord {
        public OffsetsRemoved {
            partitions = Set.copyOf(partitions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onOffsetsRemoved(this);
        }
    }

    /**
     * A classic group has a new status. A group of another type becomes a classic group without
     * members and keeps its offsets; {@link GroupChanged} does the reverse.
     *
     * @param atMillis the wall-clock time of the change
     */
    record ClassicGroupChanged(String groupId, ClassicGroup.Status status, long atMillis)
            implements ShardRecord {
        @Override
        public int readableFrom() {
            return Capability.CLASSIC_GROUPS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onClassicGroupChanged(this);
        }
    }

    /** A member of a classic group is new or changed. It keeps its assignment. */
    record ClassicMemberChanged(String groupId, ClassicMember member) implements ShardRecord {
        @Override
        public int readableFrom() {
            return Capability.CLASSIC_GROUPS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onClassicMemberChanged(this);
        }
    }

    /** Members of a classic group have new assignments, by member id. */
    record ClassicAssignmentsChanged(String groupId, Map<String, OpaqueBytes> assignments)
            implements ShardRecord {
        public ClassicAssignmentsChanged {
            assignments = Map.copyOf(assignments);
        }

        @Override
        public int readableFrom() {
            return Capability.CLASSIC_GROUPS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onClassicAssignmentsChanged(this);
        }
    }

    /** Offsets that are committed if the transaction is. */
    record PendingOffsetsAdded(
            String groupId,
            TransactionKey transaction,
            Map<TopicIdPartition, CommittedOffset> offsets)
            implements ShardRecord {

        public PendingOffsetsAdded {
            offsets = Map.copyOf(offsets);
        }

        @Override
        public int readableFrom() {
            return Capability.TRANSACTIONS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onPendingOffsetsAdded(this);
        }
    }

    /** The transaction's pending offsets are committed or dropped. */
    record PendingOffsetsResolved(String groupId, TransactionKey transaction, boolean commit)
            implements ShardRecord {

        @Override
        public int readableFrom() {
            return Capability.TRANSACTIONS.level();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onPendingOffsetsResolved(this);
        }
    }
}
