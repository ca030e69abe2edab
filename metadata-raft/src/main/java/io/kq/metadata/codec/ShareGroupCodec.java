package io.kq.metadata.codec;

import io.kq.internal.v1.FollowedTopicRecord;
import io.kq.internal.v1.GroupPartitionsRecord;
import io.kq.internal.v1.ShardRecord;
import io.kq.internal.v1.ShareGroupAssignmentChangedRecord;
import io.kq.internal.v1.ShareGroupChangedRecord;
import io.kq.internal.v1.ShareGroupMemberChangedRecord;
import io.kq.internal.v1.ShareGroupStartsChangedRecord;
import io.kq.internal.v1.ShareGroupTopicsChangedRecord;
import io.kq.internal.v1.ShareStartRecord;
import io.kq.internal.v1.ShareTopicStartsRecord;
import io.kq.metadata.group.ShareGroup;
import io.kq.metadata.group.ShareGroupMember;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShareGroupRecord;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupAssignmentChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupMemberChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupStartsChanged;
import io.kq.metadata.shard.ShareGroupRecord.ShareGroupTopicsChanged;
import io.kq.metadata.shard.ShareGroupRecords;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The records of share groups to and from protobuf. Any thread. */
public final class ShareGroupCodec {
    private ShareGroupCodec() {}

    /** Sets a record's field of the message. */
    record Encoder(ShardRecord.Builder proto)
            implements ShareGroupRecord.ShareGroupVisitor<ShardRecord.Builder> {
        @Override
        public ShardRecord.Builder onShareGroupChanged(ShareGroupChanged record) {
            return proto.setShareGroupChanged(
                    ShareGroupChangedRecord.newBuilder()
                            .setEpoch(record.epoch())
                            .setReason(record.reason())
                            .setAtMs(record.atMillis()));
        }

        @Override
        public ShardRecord.Builder onShareGroupMemberChanged(ShareGroupMemberChanged record) {
            return proto.setShareGroupMemberChanged(
                    ShareGroupMemberChangedRecord.newBuilder()
                            .setMemberId(record.memberId())
                            .setJoinedEpoch(record.joinedEpoch())
                            .setRackId(record.profile().rackId())
                            .setClientId(record.profile().clientId())
                            .setClientHost(record.profile().clientHost())
                            .setSessionTimeoutMs(record.profile().sessionMillis())
                            .addAllTopicNames(record.profile().topicNames()));
        }

        @Override
        public ShardRecord.Builder onShareGroupAssignmentChanged(
                ShareGroupAssignmentChanged record) {
            return proto.setShareGroupAssignmentChanged(
                    ShareGroupAssignmentChangedRecord.newBuilder()
                            .setMemberId(record.memberId())
                            .setEpoch(record.epoch())
                            .addAllAdded(encodePartitions(record.added()))
                            .addAllRemoved(encodePartitions(record.removed())));
        }

        @Override
        public ShardRecord.Builder onShareGroupTopicsChanged(ShareGroupTopicsChanged record) {
            return proto.setShareGroupTopicsChanged(
                    ShareGroupTopicsChangedRecord.newBuilder()
                            .addAllChanged(encodeTopics(record.changed()))
                            .addAllRemoved(record.removed()));
        }

        @Override
        public ShardRecord.Builder onShareGroupStartsChanged(ShareGroupStartsChanged record) {
            return proto.setShareGroupStartsChanged(
                    ShareGroupStartsChangedRecord.newBuilder()
                            .addAllChanged(encodeStarts(record.changed()))
                            .addAllRemoved(encodePartitions(record.removed())));
        }
    }

    static ShareGroupRecord decode(String groupId, ShareGroupChangedRecord proto) {
        return new ShareGroupChanged(groupId, proto.getEpoch(), proto.getReason(), proto.getAtMs());
    }

    static ShareGroupRecord decode(String groupId, ShareGroupMemberChangedRecord proto) {
        return new ShareGroupMemberChanged(
                groupId,
                proto.getMemberId(),
                proto.getJoinedEpoch(),
                new ShareGroupMember.Profile(
                        proto.getRackId(),
                        proto.getClientId(),
                        proto.getClientHost(),
                        proto.getSessionTimeoutMs(),
                        SortedCopy.setOf(proto.getTopicNamesList())));
    }

    static ShareGroupRecord decode(String groupId, ShareGroupAssignmentChangedRecord proto) {
        return new ShareGroupAssignmentChanged(
                groupId,
                proto.getMemberId(),
                proto.getEpoch(),
                decodePartitions(proto.getAddedList()),
                decodePartitions(proto.getRemovedList()));
    }

    static ShareGroupRecord decode(String groupId, ShareGroupTopicsChangedRecord proto) {
        return new ShareGroupTopicsChanged(
                groupId,
                decodeTopics(proto.getChangedList()),
                SortedCopy.setOf(proto.getRemovedList()));
    }

    static ShareGroupRecord decode(String groupId, ShareGroupStartsChangedRecord proto) {
        return new ShareGroupStartsChanged(
                groupId,
                decodeStarts(proto.getChangedList()),
                decodePartitions(proto.getRemovedList()));
    }

    /** The group as a snapshot has it. */
    public static List<ShardRecord> encodeGroup(ShareGroup group) {
        return ShareGroupRecords.snapshot(group, 0).stream().map(ShardToProto::record).toList();
    }

    public static ShareGroup decodeGroup(String groupId, List<ShardRecord> proto) {
        return ShardImage.EMPTY
                .with(proto.stream().map(ShardFromProto::record).toList())
                .shareGroupOrEmpty(groupId);
    }

    public static List<GroupPartitionsRecord> encodePartitions(Set<TopicIdPartition> partitions) {
        return ShardToProto.partitions(partitions);
    }

    public static Set<TopicIdPartition> decodePartitions(List<GroupPartitionsRecord> proto) {
        return ShardFromProto.partitions(proto);
    }

    public static List<FollowedTopicRecord> encodeTopics(Map<String, Topic> topics) {
        List<FollowedTopicRecord> all = new ArrayList<>();
        topics.forEach((name, topic) -> {
            FollowedTopicRecord.Builder proto = FollowedTopicRecord.newBuilder().setName(name);
            if (!topic.equals(ShareGroup.AWAITED)) {
                proto.getTopicBuilder()
                        .setTopicId(TopicIds.toBytes(topic.id()))
                        .setPartitionCount(topic.partitionCount());
            }
            all.add(proto.build());
        });
        return all;
    }

    public static Map<String, Topic> decodeTopics(List<FollowedTopicRecord> proto) {
        Map<String, Topic> topics = new TreeMap<>();
        for (FollowedTopicRecord one : proto) {
            topics.put(
                    one.getName(),
                    one.hasTopic()
                            ? new Topic(
                                    TopicIds.fromBytes(one.getTopic().getTopicId()),
                                    one.getTopic().getPartitionCount())
                            : ShareGroup.AWAITED);
        }
        return topics;
    }

    public static List<ShareTopicStartsRecord> encodeStarts(
            Map<TopicIdPartition, ShareStart> starts) {
        Map<UUID, ShareTopicStartsRecord.Builder> topics = new TreeMap<>();
        for (Map.Entry<TopicIdPartition, ShareStart> one : starts.entrySet()) {
            ShareStartRecord.Builder start =
                    topics.computeIfAbsent(
                                    one.getKey().topicId(),
                                    id ->
                                            ShareTopicStartsRecord.newBuilder()
                                                    .setTopicId(TopicIds.toBytes(id)))
                            .addPartitionsBuilder()
                            .setPartition(one.getKey().partition())
                            .setStateEpoch(one.getValue().stateEpoch())
                            .setOffset(one.getValue().offset())
                            .addAllFinished(one.getValue().finished().deltas());
            if (one.getValue().leaderEpoch() != ShareStart.ANY_EPOCH) {
                start.setLeaderEpoch(one.getValue().leaderEpoch());
            }
        }
        return topics.values().stream().map(ShareTopicStartsRecord.Builder::build).toList();
    }

    public static Map<TopicIdPartition, ShareStart> decodeStarts(
            List<ShareTopicStartsRecord> proto) {
        Map<TopicIdPartition, ShareStart> starts = new TreeMap<>();
        for (ShareTopicStartsRecord topic : proto) {
            UUID id = TopicIds.fromBytes(topic.getTopicId());
            for (ShareStartRecord one : topic.getPartitionsList()) {
                starts.put(
                        new TopicIdPartition(id, one.getPartition()),
                        new ShareStart(
                                one.getStateEpoch(),
                                one.getOffset(),
                                one.hasLeaderEpoch() ? one.getLeaderEpoch() : ShareStart.ANY_EPOCH,
                                OffsetRanges.fromDeltas(one.getFinishedList())));
            }
        }
        return starts;
    }
}
