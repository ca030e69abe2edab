package io.kq.client.rpc.group;

import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.TopicPartition;
import io.kq.v1.AssignedPartition;
import io.kq.v1.GetGroupResponse;
import io.kq.v1.GroupMember;
import io.kq.v1.GroupState;
import io.kq.v1.GroupSummary;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Between the wire's words of groups and the client's. */
public final class GroupMapping {

    private GroupMapping() {}

    public static io.kq.v1.GroupOffset toProto(TopicPartition partition, GroupOffset offset) {
        io.kq.v1.GroupOffset.Builder proto =
                io.kq.v1.GroupOffset.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setOffset(offset.offset())
                        .setMetadata(offset.metadata());
        offset.leaderEpoch().ifPresent(proto::setLeaderEpoch);
        return proto.build();
    }

    static Optional<GroupOffset> committed(AssignedPartition proto) {
        return proto.getCommittedOffset() < 0
                ? Optional.empty()
                : Optional.of(
                        new GroupOffset(
                                        proto.getCommittedOffset(),
                                        OptionalInt.empty(),
                                        proto.getMetadata())
                                .orIn(proto.getLeaderEpoch()));
    }

    static io.kq.v1.TopicPartition toProto(TopicPartition partition) {
        return io.kq.v1.TopicPartition.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .build();
    }

    public static TopicPartition partition(io.kq.v1.TopicPartition proto) {
        return new TopicPartition(proto.getTopic(), proto.getPartition());
    }

    private static SortedSet<TopicPartition> partitions(List<io.kq.v1.TopicPartition> proto) {
        SortedSet<TopicPartition> partitions = new TreeSet<>();
        proto.forEach(one -> partitions.add(partition(one)));
        return partitions;
    }

    public static GroupListing listing(GroupSummary summary) {
        return new GroupListing(
                summary.getGroup(),
                summary.getType(),
                summary.getStateName().isEmpty()
                        ? state(summary.getState())
                        : summary.getStateName(),
                summary.getCoordinatorId(),
                summary.getMemberCount(),
                summary.getType().equals("consumer") ? "consumer" : summary.getProtocolType());
    }

    static String state(GroupState state) {
        return switch (state) {
            case GROUP_STATE_EMPTY -> "Empty";
            case GROUP_STATE_RECONCILING -> "Reconciling";
            case GROUP_STATE_STABLE -> "Stable";
            case GROUP_STATE_UNSPECIFIED, UNRECOGNIZED -> "Unknown";
        };
    }

    static GroupDescription description(GetGroupResponse proto) {
        SortedMap<TopicPartition, GroupDescription.Offset> offsets = new TreeMap<>();
        for (io.kq.v1.GroupOffset offset : proto.getOffsetsList()) {
            offsets.put(
                    new TopicPartition(offset.getTopic(), offset.getPartition()),
                    new GroupDescription.Offset(
                            offset.getOffset(),
                            offset.hasLeaderEpoch()
                                    ? OptionalInt.of(offset.getLeaderEpoch())
                                    : OptionalInt.empty(),
                            offset.getMetadata(),
                            Instant.ofEpochMilli(offset.getCommittedAtMs()),
                            offset.getAuthor()));
        }
        return new GroupDescription(
                listing(proto.getSummary()),
                proto.getGroupEpoch(),
                proto.getReason(),
                proto.getAssignor(),
                proto.getMembersList().stream().map(GroupMapping::member).toList(),
                offsets,
                proto.hasStreams()
                        ? Optional.of(StreamsMapping.description(proto.getStreams()))
                        : Optional.empty());
    }

    public static GroupDescription.Member member(GroupMember proto) {
        return new GroupDescription.Member(
                proto.getMemberId(),
                proto.getInstanceId(),
                proto.getClientId(),
                proto.getClientHost(),
                proto.getMemberEpoch(),
                partitions(proto.getAssignedList()),
                partitions(proto.getRevokingList()),
                partitions(proto.getTargetList()),
                Set.copyOf(proto.getTopicsList()),
                proto.getTopicPattern());
    }
}
