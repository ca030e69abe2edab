package io.kq.broker.rpc.group;

import com.google.protobuf.ByteString;
import io.kq.broker.request.group.DescribedGroup;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.GroupState;
import io.kq.broker.request.group.ListedGroup;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.rpc.PageToken;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.MemberInfo.Subscription;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.shard.OffsetAuthor;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.TopicPartition;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Converts the messages of the unary group calls, in both directions. Any thread. */
public final class GroupCodec {

    /** Stands for a malformed topic id, which like this one matches no topic. */
    private static final UUID NO_TOPIC = new UUID(0, 0);

    private GroupCodec() {}

    static List<NamedPartition> partitionsFromProto(List<TopicPartition> partitions) {
        return partitions.stream()
                .map(one -> new NamedPartition(one.getTopic(), one.getPartition()))
                .toList();
    }

    public static List<TopicPartition> partitionsToProto(List<NamedPartition> partitions) {
        return partitions.stream()
                .map(one ->
                        TopicPartition.newBuilder()
                                .setTopic(one.topic())
                                .setPartition(one.partition())
                                .build())
                .toList();
    }

    public static List<PartitionOffset> offsetsFromProto(List<GroupOffset> offsets) {
        return offsets.stream().map(GroupCodec::fromProto).toList();
    }

    private static PartitionOffset fromProto(GroupOffset offset) {
        return new PartitionOffset(
                new NamedPartition(offset.getTopic(), offset.getPartition()),
                topicId(offset.getTopicId()),
                offset.getOffset(),
                offset.hasLeaderEpoch() ? offset.getLeaderEpoch() : PartitionOffset.UNKNOWN,
                offset.getMetadata(),
                offset.getCommittedAtMs(),
                OffsetAuthor.parse(offset.getAuthor()));
    }

    private static Optional<UUID> topicId(ByteString bytes) {
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                bytes.size() == TopicIds.SIZE_BYTES ? TopicIds.fromBytes(bytes) : NO_TOPIC);
    }

    static List<GroupOffset> offsetsToProto(List<PartitionOffset> offsets) {
        return offsets.stream().map(GroupCodec::toProto).toList();
    }

    private static GroupOffset toProto(PartitionOffset offset) {
        GroupOffset.Builder proto =
                GroupOffset.newBuilder()
                        .setTopic(offset.partition().topic())
                        .setPartition(offset.partition().partition())
                        .setOffset(offset.offset())
                        .setMetadata(offset.metadata())
                        .setCommittedAtMs(offset.committedAtMillis())
                        .setAuthor(offset.author().text());
        offset.topicId().ifPresent(id -> proto.setTopicId(TopicIds.toBytes(id)));
        if (offset.leaderEpoch() != PartitionOffset.UNKNOWN) {
            proto.setLeaderEpoch(offset.leaderEpoch());
        }
        return proto.build();
    }

    static io.kq.v1.GroupState toProto(ConsumerGroup.State phase) {
        return switch (phase) {
            case EMPTY -> io.kq.v1.GroupState.GROUP_STATE_EMPTY;
            case RECONCILING -> io.kq.v1.GroupState.GROUP_STATE_RECONCILING;
            case STABLE -> io.kq.v1.GroupState.GROUP_STATE_STABLE;
        };
    }

    /** The phases that a list's filter selects; all for an empty filter. */
    static Set<ConsumerGroup.State> phases(List<io.kq.v1.GroupState> filter) {
        Set<ConsumerGroup.State> phases = EnumSet.allOf(ConsumerGroup.State.class);
        phases.removeIf(phase -> !filter.isEmpty() && !filter.contains(toProto(phase)));
        return phases;
    }

    static ListGroupsResponse toProto(GroupLists.Page page) {
        ListGroupsResponse.Builder proto = ListGroupsResponse.newBuilder();
        page.groups().forEach(group -> proto.addGroups(toProto(group)));
        if (page.more()) {
            proto.setNextPageToken(PageToken.after(page.lastId()));
        }
        return proto.build();
    }

    static GroupLists.Page fromProto(ListGroupsResponse page) {
        return new GroupLists.Page(
                page.getGroupsList().stream().map(GroupCodec::fromProto).toList(),
                !page.getNextPageToken().isEmpty());
    }

    private static GroupSummary toProto(ListedGroup group) {
        return GroupSummary.newBuilder()
                .setGroup(group.id())
                .setState(toProto(group.state().phase()))
                .setStateName(group.state().kafkaName())
                .setCoordinatorId(group.coordinatorId())
                .setMemberCount(group.memberCount())
                .setType(group.type())
                .setProtocolType(group.protocolType())
                .build();
    }

    private static ListedGroup fromProto(GroupSummary group) {
        // An older node sends neither of the two fields, and has only consumer groups.
        boolean older = group.getStateName().isEmpty();
        return new ListedGroup(
                group.getGroup(),
                group.getType(),
                older ? ClassicGroup.CONSUMER_PROTOCOL_TYPE : group.getProtocolType(),
                state(group),
                group.getCoordinatorId(),
                group.getMemberCount());
    }

    private static GroupState state(GroupSummary group) {
        for (GroupState state : GroupState.values()) {
            if (state.kafkaName().equals(group.getStateName())) {
                return state;
            }
        }
        return switch (group.getState()) {
            case GROUP_STATE_EMPTY -> GroupState.EMPTY;
            case GROUP_STATE_STABLE -> GroupState.STABLE;
            case GROUP_STATE_RECONCILING, GROUP_STATE_UNSPECIFIED, UNRECOGNIZED ->
                    GroupState.RECONCILING;
        };
    }

    public static GetGroupResponse toProto(DescribedGroup group) {
        GetGroupResponse.Builder proto = GetGroupResponse.newBuilder();
        group.streams().map(StreamsGroupCodec::toProto).ifPresent(proto::setStreams);
        return proto.setSummary(toProto(group.listing()))
                .setGroupEpoch(group.epoch())
                .setReason(group.reason())
                .setAssignor(group.assignor())
                .addAllMembers(group.members().stream().map(GroupCodec::toProto).toList())
                .addAllOffsets(offsetsToProto(group.offsets()))
                .build();
    }

    static DescribedGroup fromProto(GetGroupResponse group) {
        return new DescribedGroup(
                fromProto(group.getSummary()),
                group.getGroupEpoch(),
                group.getReason(),
                group.getAssignor(),
                group.getMembersList().stream().map(GroupCodec::fromProto).toList(),
                offsetsFromProto(group.getOffsetsList()),
                group.hasStreams()
                        ? Optional.of(StreamsGroupCodec.fromProto(group.getStreams()))
                        : Optional.empty());
    }

    private static io.kq.v1.GroupMember toProto(DescribedGroup.Member member) {
        return io.kq.v1.GroupMember.newBuilder()
                .setMemberId(member.id())
                .setInstanceId(member.instanceId())
                .setClientId(member.client().id())
                .setClientHost(member.client().host())
                .setMemberEpoch(member.epoch())
                .setClassic(member.classic())
                .addAllAssigned(partitionsToProto(member.partitions().assigned()))
                .addAllRevoking(partitionsToProto(member.partitions().revoking()))
                .addAllTarget(partitionsToProto(member.partitions().target()))
                .addAllTopics(member.subscription().topicNames())
                .setTopicPattern(member.subscription().topicPattern())
                .build();
    }

    private static DescribedGroup.Member fromProto(io.kq.v1.GroupMember member) {
        return new DescribedGroup.Member(
                member.getMemberId(),
                member.getInstanceId(),
                new MemberHeartbeat.Client(member.getClientId(), member.getClientHost()),
                member.getMemberEpoch(),
                member.getClassic(),
                new Subscription(
                        SortedCopy.setOf(member.getTopicsList()), member.getTopicPattern()),
                new DescribedGroup.Partitions(
                        partitionsFromProto(member.getAssignedList()),
                        partitionsFromProto(member.getRevokingList()),
                        partitionsFromProto(member.getTargetList())),
                DescribedGroup.Payloads.NONE);
    }
}
