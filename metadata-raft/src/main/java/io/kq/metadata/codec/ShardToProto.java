package io.kq.metadata.codec;

import io.kq.internal.v1.CommittedOffsetRecord;
import io.kq.internal.v1.GroupChangedRecord;
import io.kq.internal.v1.GroupPartitionsRecord;
import io.kq.internal.v1.GroupRemovedRecord;
import io.kq.internal.v1.MemberChangedRecord;
import io.kq.internal.v1.MemberRemovedRecord;
import io.kq.internal.v1.OffsetsCommittedRecord;
import io.kq.internal.v1.OffsetsRemovedRecord;
import io.kq.internal.v1.OwnedPartitionsRecord;
import io.kq.internal.v1.PendingOffsetsAddedRecord;
import io.kq.internal.v1.PendingOffsetsResolvedRecord;
import io.kq.internal.v1.ShareChangedRecord;
import io.kq.internal.v1.ShareRemovedRecord;
import io.kq.internal.v1.TopicSizeRecord;
import io.kq.internal.v1.TopicsKnownRecord;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.KnownTopics;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.ShardRecord;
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
import io.kq.metadata.shard.ShareGroupRecord;
import io.kq.metadata.shard.TransactionRecord;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.AclClientCodec;
import io.kq.protocol.rpc.TopicIds;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Facts of a shard to protobuf. Equal facts give equal messages: what has no order is sorted. */
final class ShardToProto {

    /** The type in a GroupChangedRecord; a node that meets another one must stop. */
    static final String CONSUMER_GROUP = "consumer";

    private ShardToProto() {}

    static io.kq.internal.v1.ShardRecord record(ShardRecord record) {
        return record.accept(
                        new Encoder(
                                io.kq.internal.v1.ShardRecord.newBuilder()
                                        .setGroupId(record.groupId())))
                .build();
    }

    private static GroupChangedRecord group(GroupChanged changed) {
        GroupChangedRecord.Builder proto =
                GroupChangedRecord.newBuilder()
                        .setType(CONSUMER_GROUP)
                        .setEpoch(changed.epoch())
                        .setReason(changed.reason())
                        .setAtMs(changed.atMillis());
        return proto.addAllTopics(sizes(changed.partitionCounts())).build();
    }

    private static List<TopicSizeRecord> sizes(Map<UUID, Integer> partitionCounts) {
        return partitionCounts.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(topic ->
                        TopicSizeRecord.newBuilder()
                                .setTopicId(TopicIds.toBytes(topic.getKey()))
                                .setPartitionCount(topic.getValue())
                                .build())
                .toList();
    }

    private static TopicsKnownRecord topics(KnownTopics known) {
        return TopicsKnownRecord.newBuilder()
                .addAllNames(known.names())
                .addAllPatterns(known.patterns())
                .addAllRestrictedPatterns(known.restrictedPatterns())
                .addAllTopics(sizes(known.partitionCounts()))
                .build();
    }

    private static MemberChangedRecord member(GroupMember member) {
        MemberChangedRecord.Builder proto = MemberChangedRecord.newBuilder();
        member.info().aclClient().map(AclClientCodec::toProto).ifPresent(proto::setAclClient);
        member.info()
                .streams()
                .ifPresent(one -> proto.setStreams(StreamsCodec.encode(one, member.tasks())));
        return proto.setMemberId(member.id())
                .setInstanceId(member.info().instanceId())
                .setClientId(member.info().clientId())
                .setClientHost(member.info().clientHost())
                .addAllTopicNames(member.info().subscription().topicNames())
                .setTopicPattern(member.info().subscription().topicPattern())
                .setAssignor(member.info().assignor())
                .setSessionTimeoutMs(member.info().timeouts().sessionMillis())
                .setRebalanceTimeoutMs(member.info().timeouts().rebalanceMillis())
                .addAllClassicProtocols(
                        ClassicCodec.encodeProtocols(member.info().classicProtocols()))
                .setEpoch(member.epoch())
                .setVersion(member.version())
                .addAllAssigned(owned(member.assigned()))
                .addAllRevoking(owned(member.revoking()))
                .build();
    }

    private static List<OwnedPartitionsRecord> owned(Map<TopicIdPartition, Integer> partitions) {
        Map<UUID, OwnedPartitionsRecord.Builder> topics = new TreeMap<>();
        partitions.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(owned ->
                        topics.computeIfAbsent(
                                        owned.getKey().topicId(),
                                        id ->
                                                OwnedPartitionsRecord.newBuilder()
                                                        .setTopicId(TopicIds.toBytes(id)))
                                .addPartitions(owned.getKey().partition())
                                .addSinceEpochs(owned.getValue()));
        return topics.values().stream().map(OwnedPartitionsRecord.Builder::build).toList();
    }

    static List<GroupPartitionsRecord> partitions(Collection<TopicIdPartition> partitions) {
        Map<UUID, GroupPartitionsRecord.Builder> topics = new TreeMap<>();
        partitions.stream()
                .sorted()
                .forEach(partition ->
                        topics.computeIfAbsent(
                                        partition.topicId(),
                                        id ->
                                                GroupPartitionsRecord.newBuilder()
                                                        .setTopicId(TopicIds.toBytes(id)))
                                .addPartitions(partition.partition()));
        return topics.values().stream().map(GroupPartitionsRecord.Builder::build).toList();
    }

    private static OffsetsCommittedRecord offsets(Map<TopicIdPartition, CommittedOffset> offsets) {
        OffsetsCommittedRecord.Builder proto = OffsetsCommittedRecord.newBuilder();
        offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(committed ->
                        proto.addOffsets(
                                CommittedOffsetRecord.newBuilder()
                                        .setTopicId(TopicIds.toBytes(committed.getKey().topicId()))
                                        .setPartition(committed.getKey().partition())
                                        .setOffset(committed.getValue().offset())
                                        .setLeaderEpoch(committed.getValue().leaderEpoch())
                                        .setMetadata(committed.getValue().metadata())
                                        .setAuthor(committed.getValue().author().text())
                                        .setKeptUntilMs(committed.getValue().keptUntilMillis())
                                        .setAtMs(committed.getValue().atMillis())));
        return proto.build();
    }

    /** Sets a record's field of the message. */
    private record Encoder(io.kq.internal.v1.ShardRecord.Builder proto)
            implements ShardRecord.Visitor<io.kq.internal.v1.ShardRecord.Builder> {
        @Override
        public io.kq.internal.v1.ShardRecord.Builder onGroupChanged(GroupChanged record) {
            return proto.setGroupChanged(group(record));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onGroupRemoved(GroupRemoved record) {
            return proto.setGroupRemoved(GroupRemovedRecord.getDefaultInstance());
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onMemberChanged(MemberChanged record) {
            return proto.setMemberChanged(member(record.member()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onMemberRemoved(MemberRemoved record) {
            return proto.setMemberRemoved(
                    MemberRemovedRecord.newBuilder().setMemberId(record.memberId()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onTargetChanged(TargetChanged record) {
            return proto.setShareChanged(
                    ShareChangedRecord.newBuilder()
                            .setMemberId(record.memberId())
                            .addAllPartitions(partitions(record.partitions())));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onTargetRemoved(TargetRemoved record) {
            return proto.setShareRemoved(
                    ShareRemovedRecord.newBuilder().setMemberId(record.memberId()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onStreamsGroupChanged(
                StreamsGroupChanged record) {
            return proto.setStreamsGroupChanged(StreamsCodec.encode(record.streams()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onTopicsKnown(TopicsKnown record) {
            return proto.setTopicsKnown(topics(record.topics()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onOffsetsCommitted(OffsetsCommitted record) {
            return proto.setOffsetsCommitted(offsets(record.offsets()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onOffsetsRemoved(OffsetsRemoved record) {
            return proto.setOffsetsRemoved(
                    OffsetsRemovedRecord.newBuilder()
                            .addAllPartitions(partitions(record.partitions())));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onClassicGroupChanged(
                ClassicGroupChanged record) {
            return proto.setClassicGroupChanged(ClassicCodec.encode(record));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onClassicMemberChanged(
                ClassicMemberChanged record) {
            return proto.setClassicMemberChanged(ClassicCodec.encode(record));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onClassicAssignmentsChanged(
                ClassicAssignmentsChanged record) {
            return proto.setClassicAssignmentsChanged(ClassicCodec.encode(record));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onPendingOffsetsAdded(
                PendingOffsetsAdded record) {
            return proto.setPendingOffsetsAdded(
                    PendingOffsetsAddedRecord.newBuilder()
                            .setTransaction(TransactionCodec.encode(record.transaction()))
                            .setOffsets(offsets(record.offsets())));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onPendingOffsetsResolved(
                PendingOffsetsResolved record) {
            return proto.setPendingOffsetsResolved(
                    PendingOffsetsResolvedRecord.newBuilder()
                            .setTransaction(TransactionCodec.encode(record.transaction()))
                            .setCommit(record.commit()));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onTransaction(TransactionRecord record) {
            return record.match(new TransactionCodec.Encoder(proto));
        }

        @Override
        public io.kq.internal.v1.ShardRecord.Builder onShareGroup(ShareGroupRecord record) {
            return record.match(new ShareGroupCodec.Encoder(proto));
        }
    }
}
