package io.kq.metadata.shard;

import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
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
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupAssignmentChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupMemberChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupStartsChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupTopicsChanged;
import io.kq.metadata.shard.TransactionRecord.ParticipantsAdded;
import io.kq.metadata.shard.TransactionRecord.TransactionChanged;
import io.kq.metadata.shard.TransactionRecord.TransactionRemoved;
import io.kq.metadata.streams.StreamsSize;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.acl.AclClient;
import java.util.Collection;
import java.util.List;

/**
 * Computes upper bounds of the encoded size of records without encoding them, so that a coordinator
 * can keep each batch below the size limit of a log entry. Pure.
 */
public final class ShardRecordSize {

    /** Tags, lengths, and the few numbers of a record. */
    private static final int FRAME = 64;

    /** A topic's id, tags and lengths included. */
    private static final int TOPIC = 48;

    /** The numbers of a partition and an epoch. */
    private static final int PARTITION = 10;

    /** A state epoch and an offset, with their tags. */
    private static final int SHARE_START = 24;

    /** The tags and lengths around a name and its opaque bytes. */
    private static final int NAMED_BYTES = 12;

    private static final Body BODY = new Body();

    private ShardRecordSize() {}

    /** An upper bound of the records' total size, in bytes. */
    public static long bound(Iterable<ShardRecord> records) {
        long bytes = 0;
        for (ShardRecord record : records) {
            bytes += bound(record);
        }
        return bytes;
    }

    /** An upper bound of the record's size, in bytes. */
    public static long bound(ShardRecord record) {
        return frame(record) + record.accept(BODY);
    }

    /**
     * Returns an upper bound of the size of the records that give {@code group} its next target
     * assignment, whichever partitions move.
     */
    public static long boundOfAssignment(ConsumerGroup group) {
        long partitions = group.partitionCounts().values().stream().mapToLong(count -> count).sum();
        long topicEntries =
                Math.min(partitions, (long) group.memberCount() * group.partitionCounts().size());
        long tasks =
                group.streams()
                        .map(one ->
                                StreamsSize.ofAssignment(
                                        one.topology(),
                                        group.memberCount(),
                                        partitions,
                                        group.standbyReplicas()))
                        .orElse(0L);
        // Each partition can appear twice: in the target assignment and in a member's current
        // assignment.
        return bound(GroupRecords.snapshot(group, 0))
                + tasks
                + 2 * (TOPIC * topicEntries + PARTITION * partitions);
    }

    /** An upper bound for a record's fixed fields and group id, without its body. */
    public static long frame(ShardRecord record) {
        return FRAME + text(record.groupId());
    }

    /** An upper bound for one offset within a record. */
    public static long bound(CommittedOffset offset) {
        return TOPIC + FRAME + text(offset.metadata());
    }

    private static long offsets(Collection<CommittedOffset> offsets) {
        long bytes = 0;
        for (CommittedOffset offset : offsets) {
            bytes += bound(offset);
        }
        return bytes;
    }

    private static long member(ClassicMember member) {
        long bytes =
                FRAME
                        + texts(
                                List.of(
                                        member.id(),
                                        member.instanceId(),
                                        member.clientId(),
                                        member.clientHost()));
        return bytes + protocols(member.protocols());
    }

    private static long protocols(List<ClassicMember.Protocol> protocols) {
        long bytes = 0;
        for (ClassicMember.Protocol protocol : protocols) {
            bytes += named(protocol.name(), protocol.metadata());
        }
        return bytes;
    }

    private static long named(String name, OpaqueBytes value) {
        return NAMED_BYTES + text(name) + value.size();
    }

    private static long member(GroupMember member) {
        MemberInfo info = member.info();
        long bytes =
                FRAME
                        + text(member.id())
                        + text(info.instanceId())
                        + text(info.clientId())
                        + text(info.clientHost())
                        + text(info.assignor())
                        + text(info.subscription().topicPattern())
                        + texts(info.subscription().topicNames())
                        + protocols(info.classicProtocols());
        bytes += info.streams().map(one -> StreamsSize.encoded(one, member.tasks())).orElse(0L);
        if (info.aclClient().isPresent()) {
            AclClient client = info.aclClient().get();
            bytes += FRAME + text(client.principal().name()) + text(client.address());
            bytes += client.groupsEnabled() ? FRAME + texts(client.tokenGroupNames()) : 0;
            bytes += client.rangesEnabled() ? FRAME : 0;
        }
        return bytes
                + partitions(member.assigned().keySet())
                + partitions(member.revoking().keySet());
    }

    private static long texts(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += text(text);
        }
        return bytes;
    }

    private static long partitions(Collection<TopicIdPartition> partitions) {
        long topics = partitions.stream().map(TopicIdPartition::topicId).distinct().count();
        return TOPIC * topics + (long) PARTITION * partitions.size();
    }

    private static long text(String text) {
        long bytes = 8;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            // Each surrogate counts two bytes, because a pair takes four in UTF-8.
            bytes += character < 0x80 ? 1 : character < 0x800 || isSurrogate(character) ? 2 : 3;
        }
        return bytes;
    }

    private static boolean isSurrogate(char character) {
        return Character.isSurrogate(character);
    }

    /** The size of a record without its frame. */
    private static final class Body
            implements ShardRecord.Visitor<Long>,
                    TransactionRecord.TransactionVisitor<Long>,
                    ShareGroupRecord.ShareGroupVisitor<Long> {
        @Override
        public Long onGroupChanged(GroupChanged record) {
            return text(record.reason()) + (long) TOPIC * record.partitionCounts().size();
        }

        @Override
        public Long onGroupRemoved(GroupRemoved record) {
            return (long) FRAME;
        }

        @Override
        public Long onMemberChanged(MemberChanged record) {
            return member(record.member());
        }

        @Override
        public Long onMemberRemoved(MemberRemoved record) {
            return text(record.memberId());
        }

        @Override
        public Long onTargetChanged(TargetChanged record) {
            return text(record.memberId()) + partitions(record.partitions());
        }

        @Override
        public Long onTargetRemoved(TargetRemoved record) {
            return text(record.memberId());
        }

        @Override
        public Long onStreamsGroupChanged(StreamsGroupChanged record) {
            return record.streams().map(StreamsSize::encoded).orElse(0L);
        }

        @Override
        public Long onTopicsKnown(TopicsKnown record) {
            return texts(record.topics().names())
                    + texts(record.topics().patterns())
                    + texts(record.topics().restrictedPatterns())
                    + (long) TOPIC * record.topics().partitionCounts().size();
        }

        @Override
        public Long onOffsetsCommitted(OffsetsCommitted record) {
            return offsets(record.offsets().values());
        }

        @Override
        public Long onOffsetsRemoved(OffsetsRemoved record) {
            return partitions(record.partitions());
        }

        @Override
        public Long onClassicGroupChanged(ClassicGroupChanged record) {
            ClassicGroup.Status status = record.status();
            return texts(
                    List.of(
                            status.protocolType(),
                            status.protocolName(),
                            status.leaderId(),
                            status.reason()));
        }

        @Override
        public Long onClassicMemberChanged(ClassicMemberChanged record) {
            return member(record.member());
        }

        @Override
        public Long onClassicAssignmentsChanged(ClassicAssignmentsChanged record) {
            return record.assignments().entrySet().stream()
                    .mapToLong(one -> named(one.getKey(), one.getValue()))
                    .sum();
        }

        @Override
        public Long onPendingOffsetsAdded(PendingOffsetsAdded record) {
            return offsets(record.offsets().values());
        }

        @Override
        public Long onPendingOffsetsResolved(PendingOffsetsResolved record) {
            return (long) FRAME;
        }

        @Override
        public Long onTransaction(TransactionRecord record) {
            return 2L * FRAME + text(record.transactionalId()) + record.match(this);
        }

        @Override
        public Long onTransactionChanged(TransactionChanged record) {
            return 0L;
        }

        @Override
        public Long onParticipantsAdded(ParticipantsAdded record) {
            return partitions(record.participants().partitions())
                    + texts(record.participants().groups());
        }

        @Override
        public Long onTransactionRemoved(TransactionRemoved record) {
            return 0L;
        }

        @Override
        public Long onShareGroup(ShareGroupRecord record) {
            return record.match(this);
        }

        @Override
        public Long onShareGroupChanged(ShareGroupChanged record) {
            return text(record.reason());
        }

        @Override
        public Long onShareGroupMemberChanged(ShareGroupMemberChanged record) {
            ShareGroupMember.Profile profile = record.profile();
            return texts(
                            List.of(
                                    record.memberId(),
                                    profile.rackId(),
                                    profile.clientId(),
                                    profile.clientHost()))
                    + texts(profile.topicNames());
        }

        @Override
        public Long onShareGroupAssignmentChanged(ShareGroupAssignmentChanged record) {
            return text(record.memberId())
                    + partitions(record.added())
                    + partitions(record.removed());
        }

        @Override
        public Long onShareGroupTopicsChanged(ShareGroupTopicsChanged record) {
            return texts(record.changed().keySet())
                    + (long) TOPIC * record.changed().size()
                    + texts(record.removed());
        }

        @Override
        public Long onShareGroupStartsChanged(ShareGroupStartsChanged record) {
            return partitions(record.changed().keySet())
                    + record.changed().values().stream()
                            .mapToLong(ShardRecordSize::shareStart)
                            .sum()
                    + partitions(record.removed());
        }
    }

    private static long shareStart(ShareStart start) {
        // The list's tag and length, and the longer length of the start around it.
        int framing = start.finished().isEmpty() ? 0 : 12;
        return SHARE_START + framing + start.finished().encodedBytes();
    }
}
