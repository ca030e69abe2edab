package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.ShareGroupMembership;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatResponseData.Assignment;
import io.kq.kafka.shaded.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.metadata.sharegroup.ShareMembership;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * ShareGroupHeartbeat (KIP-932): joins, leaves, changes the subscription and gets the assignment.
 */
record ShareGroupHeartbeatHandler(ShareGroupMembership membership)
        implements ApiHandler<ShareGroupHeartbeatRequestData> {
    @Override
    public ServedApi<ShareGroupHeartbeatRequestData> api() {
        return ServedApi.of(
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                ShareGroupHeartbeatRequestData.class,
                1,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ShareGroupHeartbeatRequestData> request) {
        ShareGroupHeartbeatRequestData body = request.body();
        if (body.memberId().isEmpty()) {
            throw GroupLimits.invalid("member_id", "member_id must not be empty");
        }
        return membership
                .heartbeat(
                        request.context(),
                        body.groupId(),
                        body.memberId(),
                        body.memberEpoch(),
                        Optional.ofNullable(body.rackId()),
                        Optional.ofNullable(body.subscribedTopicNames()).map(HashSet::new))
                .thenApply(ShareGroupHeartbeatHandler::reply);
    }

    private static Reply reply(ShareHeartbeatReply reply) {
        return Reply.of(
                new ShareGroupHeartbeatResponseData()
                        .setMemberId(reply.memberId())
                        .setMemberEpoch(reply.memberEpoch())
                        .setHeartbeatIntervalMs(reply.intervalMillis())
                        .setAssignment(
                                reply.assignment()
                                        .map(ShareGroupHeartbeatHandler::assignment)
                                        .orElse(null)));
    }

    private static Assignment assignment(Set<TopicIdPartition> partitions) {
        Map<UUID, TopicPartitions> byTopic = new LinkedHashMap<>();
        for (TopicIdPartition partition : partitions) {
            byTopic.computeIfAbsent(
                            partition.topicId(),
                            id -> new TopicPartitions().setTopicId(Fields.toKafka(id)))
                    .partitions()
                    .add(partition.partition());
        }
        return new Assignment().setTopicPartitions(List.copyOf(byTopic.values()));
    }

    @Override
    public Reply rejected(
            KafkaRequest<ShareGroupHeartbeatRequestData> request, RejectedException rejection) {
        Errors error =
                rejection.metadata().containsKey(ShareMembership.MEMBERS_MAX)
                        ? Errors.GROUP_MAX_SIZE_REACHED
                        : GroupErrors.of(rejection);
        return Reply.of(
                new ShareGroupHeartbeatResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(rejection.getMessage()));
    }
}
