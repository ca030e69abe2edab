package io.kq.broker.rpc.group;

import io.kq.internal.v1.DecideShareHeartbeatRequest;
import io.kq.internal.v1.DecideShareHeartbeatResponse;
import io.kq.internal.v1.ResetShareStartsRequest;
import io.kq.metadata.codec.ShareGroupCodec;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareReset;
import io.kq.protocol.SortedCopy;
import java.util.Optional;

/** The messages of the {@link ShareCoordinatorService} that have more than a few fields. */
final class ShareCoordinatorCodec {
    private ShareCoordinatorCodec() {}

    static DecideShareHeartbeatRequest encode(ShareHeartbeat heartbeat) {
        DecideShareHeartbeatRequest.Builder proto =
                DecideShareHeartbeatRequest.newBuilder()
                        .setGroupId(heartbeat.groupId())
                        .setMemberId(heartbeat.memberId())
                        .setMemberEpoch(heartbeat.epoch())
                        .setClientId(heartbeat.clientId())
                        .setClientHost(heartbeat.clientHost())
                        .setSessionTimeoutMs(heartbeat.settings().sessionMillis())
                        .setHeartbeatIntervalMs(heartbeat.settings().intervalMillis())
                        .setMembersMax(heartbeat.settings().membersMax());
        heartbeat.rackId().ifPresent(proto::setRackId);
        heartbeat.topicNames().ifPresent(names -> proto.getTopicsBuilder().addAllNames(names));
        return proto.build();
    }

    static ShareHeartbeat decode(DecideShareHeartbeatRequest proto) {
        return new ShareHeartbeat(
                proto.getGroupId(),
                proto.getMemberId(),
                proto.getMemberEpoch(),
                proto.hasRackId() ? Optional.of(proto.getRackId()) : Optional.empty(),
                proto.hasTopics()
                        ? Optional.of(SortedCopy.setOf(proto.getTopics().getNamesList()))
                        : Optional.empty(),
                proto.getClientId(),
                proto.getClientHost(),
                new ShareHeartbeat.Settings(
                        proto.getSessionTimeoutMs(),
                        proto.getHeartbeatIntervalMs(),
                        proto.getMembersMax()));
    }

    static DecideShareHeartbeatResponse encode(ShareHeartbeatReply reply) {
        DecideShareHeartbeatResponse.Builder proto =
                DecideShareHeartbeatResponse.newBuilder()
                        .setMemberId(reply.memberId())
                        .setMemberEpoch(reply.memberEpoch())
                        .setHeartbeatIntervalMs(reply.intervalMillis());
        reply.assignment()
                .ifPresent(partitions ->
                        proto.getAssignmentBuilder()
                                .addAllPartitions(ShareGroupCodec.encodePartitions(partitions)));
        return proto.build();
    }

    static ShareHeartbeatReply decode(DecideShareHeartbeatResponse proto) {
        return new ShareHeartbeatReply(
                proto.getMemberId(),
                proto.getMemberEpoch(),
                proto.getHeartbeatIntervalMs(),
                proto.hasAssignment()
                        ? Optional.of(
                                SortedCopy.setOf(
                                        ShareGroupCodec.decodePartitions(
                                                proto.getAssignment().getPartitionsList())))
                        : Optional.empty());
    }

    static ResetShareStartsRequest encode(ShareReset reset) {

        return ResetShareStartsRequest.newBuilder()
                .setGroupId(reset.groupId())
                .addAllTopics(ShareGroupCodec.encodeTopics(reset.topics()))
                .addAllStarts(ShareGroupCodec.encodeStarts(reset.starts()))
                .setValidateOnly(reset.validateOnly())
                .build();
    }

    static ShareReset decode(ResetShareStartsRequest proto) {

        return new ShareReset(
                proto.getGroupId(),
                ShareGroupCodec.decodeTopics(proto.getTopicsList()),
                ShareGroupCodec.decodeStarts(proto.getStartsList()),
                proto.getValidateOnly());
    }
}
