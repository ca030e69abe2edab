package io.kq.metadata.codec;

import com.google.protobuf.ByteString;
import io.kq.internal.v1.CommittedOffsetRecord;
import io.kq.internal.v1.GroupChangedRecord;
import io.kq.internal.v1.GroupPartitionsRecord;
import io.kq.internal.v1.MemberChangedRecord;
import io.kq.internal.v1.OffsetsCommittedRecord;
import io.kq.internal.v1.OwnedPartitionsRecord;
import io.kq.internal.v1.TopicSizeRecord;
import io.kq.internal.v1.TopicsKnownRecord;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.metadata.shard.ShardRecord;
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
import io.kq.metadata.shard.TransactionRecord;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.AclClientCodec;
import io.kq.protocol.rpc.TopicIds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Facts of a shard from protobuf. */
final class ShardFromProto {

    private ShardFromProto() {}

    /**
     * The fact.
     *
     * @throws UnknownRecordException of a newer version: the node must stop
     */
    static ShardRecord record(io.kq.internal.v1.ShardRecord proto) {
        String group = proto.getGroupId();
        return switch (proto.getRecordCase()) {
            case GROUP_CHANGED -> group(group, proto.getGroupChanged());
            case GROUP_REMOVED -> new GroupRemoved(group);
            case MEMBER_CHANGED -> new MemberChanged(group, member(proto.getMemberChanged()));
            case MEMBER_REMOVED -> new MemberRemoved(group, proto.getMemberRemoved().getMemberId());
            case SHARE_CHANGED ->
                    new TargetChanged(
                            group,
                            proto.getShareChanged().getMemberId(),
                            partitions(proto.getShareChanged().getPartitionsList()));
            case SHARE_REMOVED -> new TargetRemoved(group, proto.getShareRemoved().getMemberId());
            case STREAMS_GROUP_CHANGED ->
                    new StreamsGroupChanged(
                            group, StreamsCodec.decode(proto.getStreamsGroupChanged()));
            case TOPICS_KNOWN -> new TopicsKnown(group, topics(proto.getTopicsKnown()));
            case OFFSETS_COMMITTED -> offsets(group, proto.getOffsetsCommitted());
            case OFFSETS_REMOVED ->
                    new OffsetsRemoved(
                            group, partitions(proto.getOffsetsRemoved().getPartitionsList()));
            case CLASSIC_GROUP_CHANGED ->
                    ClassicCodec.decode(group, proto.getClassicGroupChanged());
            case CLASSIC_MEMBER_CHANGED ->
                    ClassicCodec.decode(group, proto.getClassicMemberChanged());
            case CLASSIC_ASSIGNMENTS_CHANGED ->
                    ClassicCodec.decode(group, proto.getClassicAssignmentsChanged());
            case TRANSACTION_CHANGED -> TransactionCodec.decode(proto.getTransactionChanged());
            case PARTICIPANTS_ADDED -> TransactionCodec.decode(proto.getParticipantsAdded());
            case TRANSACTION_REMOVED ->
                    new TransactionRecord.TransactionRemoved(
                            proto.getTransactionRemoved().getTransactionalId());
            case PENDING_OFFSETS_ADDED ->
                    new PendingOffsetsAdded(
                            group,
                            TransactionCodec.decode(
                                    proto.getPendingOffsetsAdded().getTransaction()),
                            offsets(group, proto.getPendingOffsetsAdded().getOffsets()).offsets());
            case PENDING_OFFSETS_RESOLVED ->
                    new PendingOffsetsResolved(
                            group,
                            TransactionCodec.decode(
                                    proto.getPendingOffsetsResolved().getTransaction()),
                            proto.getPendingOffsetsResolved().getCommit());
            case SHARE_GROUP_CHANGED -> ShareGroupCodec.decode(group, proto.getShareGroupChanged());
            case SHARE_GROUP_MEMBER_CHANGED ->
                    ShareGroupCodec.decode(group, proto.getShareGroupMemberChanged());
            case SHARE_GROUP_ASSIGNMENT_CHANGED ->
                    ShareGroupCodec.decode(group, proto.getShareGroupAssignmentChanged());
            case SHARE_GROUP_TOPICS_CHANGED ->
                    ShareGroupCodec.decode(group, proto.getShareGroupTopicsChanged());
            case SHARE_GROUP_STARTS_CHANGED ->
                    ShareGroupCodec.decode(group, proto.getShareGroupStartsChanged());
            case RECORD_NOT_SET ->
                    throw new UnknownRecordException(
                            "a record of a coordination shard that this version does not know");
        };
    }

    private static GroupChanged group(String id, GroupChangedRecord proto) {
        if (!proto.getType().equals(ShardToProto.CONSUMER_GROUP)) {
            throw new UnknownRecordException(
                    "group '" + id + "' is of the type '" + proto.getType() + "'");
        }
        return new GroupChanged(
                id,
                proto.getEpoch(),
                proto.getReason(),
                sizes(proto.getTopicsList()),
                proto.getAtMs());
    }

    private static Map<UUID, Integer> sizes(List<TopicSizeRecord> proto) {
        Map<UUID, Integer> counts = new HashMap<>();
        for (TopicSizeRecord topic : proto) {
            counts.put(TopicIds.fromBytes(topic.getTopicId()), topic.getPartitionCount());
        }
        return counts;
    }

    private static KnownTopics topics(TopicsKnownRecord proto) {
        return new KnownTopics(
                proto.getNamesList(),
                proto.getPatternsList(),
                sizes(proto.getTopicsList()),
                proto.getRestrictedPatternsList());
    }

    private static GroupMember member(MemberChangedRecord proto) {
        GroupMember member =
                GroupMember.of(
                        proto.getMemberId(),
                        new MemberInfo(
                                proto.getInstanceId(),
                                proto.getClientId(),
                                proto.getClientHost(),
                                new Subscription(
                                        SortedCopy.setOf(proto.getTopicNamesList()),
                                        proto.getTopicPattern()),
                                proto.getAssignor(),
                                new Timeouts(
                                        proto.getSessionTimeoutMs(), proto.getRebalanceTimeoutMs()),
                                ClassicCodec.decodeProtocols(proto.getClassicProtocolsList()),
                                proto.hasAclClient()
                                        ? Optional.of(
                                                AclClientCodec.fromProto(proto.getAclClient()))
                                        : Optional.empty(),
                                proto.hasStreams()
                                        ? Optional.of(
                                                StreamsCodec.decodeProfile(proto.getStreams()))
                                        : Optional.empty()),
                        proto.getEpoch(),
                        proto.getVersion(),
                        owned(proto.getAssignedList()),
                        owned(proto.getRevokingList()));
        return proto.hasStreams()
                ? member.withTasks(StreamsCodec.decodeTasks(proto.getStreams()))
                : member;
    }

    private static Map<TopicIdPartition, Integer> owned(List<OwnedPartitionsRecord> proto) {
        Map<TopicIdPartition, Integer> owned = new HashMap<>();
        for (OwnedPartitionsRecord topic : proto) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            for (int i = 0; i < topic.getPartitionsCount(); i++) {
                owned.put(
                        new TopicIdPartition(id, topic.getPartitions(i)), topic.getSinceEpochs(i));
            }
        }
        return owned;
    }

    static Set<TopicIdPartition> partitions(List<GroupPartitionsRecord> proto) {
        Set<TopicIdPartition> partitions = new HashSet<>();
        for (GroupPartitionsRecord topic : proto) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            topic.getPartitionsList()
                    .forEach(partition -> partitions.add(new TopicIdPartition(id, partition)));
        }
        return partitions;
    }

    private static OffsetsCommitted offsets(String group, OffsetsCommittedRecord proto) {
        if (proto.getOffsetsCount() == 1) {
            // By far the most frequent, thousands of times a second: without a table.
            CommittedOffsetRecord one = proto.getOffsets(0);
            return new OffsetsCommitted(group, Map.of(partition(one), offset(one)));
        }
        Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        proto.getOffsetsList().forEach(one -> offsets.put(partition(one), offset(one)));
        return new OffsetsCommitted(group, offsets);
    }

    private static TopicIdPartition partition(CommittedOffsetRecord proto) {
        return partition(proto.getTopicId(), proto.getPartition());
    }

    private static CommittedOffset offset(CommittedOffsetRecord proto) {
        return new CommittedOffset(
                proto.getOffset(),
                proto.getLeaderEpoch(),
                proto.getMetadata(),
                proto.getAtMs(),
                OffsetAuthor.parse(proto.getAuthor()),
                proto.getKeptUntilMs());
    }

    private static TopicIdPartition partition(ByteString topicId, int partition) {
        return new TopicIdPartition(TopicIds.fromBytes(topicId), partition);
    }
}
