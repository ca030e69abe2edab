package io.kq.broker.rpc.group;

import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.group.StreamingMember;
import io.kq.broker.rpc.Uuids;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.protocol.rpc.TopicIds;
import io.kq.v1.AssignedPartition;
import io.kq.v1.Assignment;
import io.kq.v1.CommittedSession;
import io.kq.v1.JoinGroup;
import io.kq.v1.PartitionError;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the messages of a member's stream. Any thread. */
final class SessionCodec {

    private SessionCodec() {}

    /**
     * A join from {@code host}.
     *
     * @throws RejectedException INVALID_ARGUMENT for a new member's malformed UUID
     */
    static StreamingMember.Join join(JoinGroup join, GroupCaller caller, boolean first) {
        boolean hasUuid = first && join.getMemberId().isEmpty() && !join.getMemberUuid().isEmpty();
        return new StreamingMember.Join(
                join.getGroup(),
                join.getMemberId(),
                hasUuid
                        ? Optional.of(Uuids.parse("member_uuid", join.getMemberUuid()))
                        : Optional.empty(),
                join.getInstanceId(),
                new MemberHeartbeat.Client(
                        join.getClientId(), caller.host(), caller.patternClient()),
                join.getTopicsList(),
                join.getTopicPattern(),
                join.getAssignor(),
                Integer.toUnsignedLong(join.getSessionTimeoutMs()),
                Integer.toUnsignedLong(join.getRebalanceTimeoutMs()));
    }

    /** The member's partitions, without those of deleted topics. */
    static Assignment assignment(
            GroupMember member,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending,
            GroupPartitions partitions) {
        Assignment.Builder assignment =
                Assignment.newBuilder()
                        .setVersion(member.version())
                        .setMemberEpoch(member.epoch())
                        .setAwaitsRelease(!member.revoking().isEmpty());
        for (TopicIdPartition partition : member.assigned().keySet()) {
            Optional<String> topic = partitions.topicName(partition.topicId());
            if (topic.isEmpty()) {
                continue;
            }
            AssignedPartition.Builder assigned =
                    AssignedPartition.newBuilder()
                            .setTopic(topic.get())
                            .setPartition(partition.partition())
                            .setTopicId(TopicIds.toBytes(partition.topicId()))
                            .setOffsetPending(pending.contains(partition))
                            .setCommittedOffset(PartitionOffset.UNKNOWN)
                            .setLeaderEpoch(PartitionOffset.UNKNOWN);
            CommittedOffset offset = committed.get(partition);
            if (offset != null) {
                assigned.setCommittedOffset(offset.offset()).setMetadata(offset.metadata());
                // A Kafka client may have committed an epoch from another cluster.
                if (partitions.hasReached(partition, offset.leaderEpoch())) {
                    assigned.setLeaderEpoch(offset.leaderEpoch());
                }
            }
            assignment.addAssigned(assigned);
        }
        return assignment.build();
    }

    static CommittedSession committed(long correlationId, StreamingMember.Committed result) {
        CommittedSession.Builder committed =
                CommittedSession.newBuilder().setCorrelationId(correlationId);
        result.failure()
                .map(RejectionCodec::fromThrowable)
                .ifPresent(error -> committed.setError(RejectionCodec.toProto(error)));
        result.rejected()
                .forEach((partition, error) ->
                        committed.addRefused(
                                PartitionError.newBuilder()
                                        .setTopic(partition.topic())
                                        .setPartition(partition.partition())
                                        .setError(RejectionCodec.toProto(error))));
        return committed.build();
    }
}
