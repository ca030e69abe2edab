package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ClientSoftware;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.GroupMembership;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.heartbeat.HeartbeatReply;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * ConsumerGroupHeartbeat (KIP-848): joins, leaves, changes the subscription and reconciles the
 * assignment. The rack id is ignored, because no assignor uses it.
 */
final class ConsumerGroupHeartbeatHandler implements ApiHandler<ConsumerGroupHeartbeatRequestData> {

    /** From this version on, the client chooses its member id (KIP-1082). */
    private static final int FIRST_VERSION_WITH_CLIENT_MEMBER_ID = 1;

    private static final int UNCHANGED = -1;

    /** The fact with which the coordinator rejects a member of another type of group. */
    private static final String GROUP_TYPE = "group_type";

    private final GroupMembership membership;

    ConsumerGroupHeartbeatHandler(GroupMembership membership) {
        this.membership = membership;
    }

    @Override
    public ServedApi<ConsumerGroupHeartbeatRequestData> api() {
        return ServedApi.of(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                ConsumerGroupHeartbeatRequestData.class,
                0,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ConsumerGroupHeartbeatRequestData> request) {
        ConsumerGroupHeartbeatRequestData body = request.body();
        if (request.version() >= FIRST_VERSION_WITH_CLIENT_MEMBER_ID && body.memberId().isEmpty()) {
            throw GroupLimits.invalid("member_id", "member_id must not be empty");
        }
        MemberHeartbeat heartbeat =
                new MemberHeartbeat(
                        body.groupId(),
                        body.memberId(),
                        body.memberEpoch(),
                        Fields.orEmpty(body.instanceId()),
                        GroupMembership.client(request.context()),
                        new MemberHeartbeat.Changes(
                                Optional.ofNullable(body.subscribedTopicNames()).map(HashSet::new),
                                Optional.ofNullable(body.subscribedTopicRegex()),
                                Optional.ofNullable(body.serverAssignor()),
                                body.rebalanceTimeoutMs() == UNCHANGED
                                        ? OptionalInt.empty()
                                        : OptionalInt.of(body.rebalanceTimeoutMs())),
                        Optional.ofNullable(body.topicPartitions())
                                .map(ConsumerGroupHeartbeatHandler::owned));
        // Libraries that are built on librdkafka report many names, so every unknown one counts.
        boolean intervalIsTimeout = !ClientSoftware.of(request.connection()).isJava();
        return membership
                .heartbeat(request.context(), heartbeat, intervalIsTimeout)
                .thenApply(ConsumerGroupHeartbeatHandler::reply);
    }

    private static Set<TopicIdPartition> owned(
            List<ConsumerGroupHeartbeatRequestData.TopicPartitions> topics) {
        Set<TopicIdPartition> owned = new HashSet<>();
        for (ConsumerGroupHeartbeatRequestData.TopicPartitions topic : topics) {
            UUID id = Fields.fromKafka(topic.topicId());
            for (int partition : topic.partitions()) {
                if (partition < 0) {
                    throw GroupLimits.invalid("partitions", "a partition must not be negative");
                }
                owned.add(new TopicIdPartition(id, partition));
            }
        }
        return owned;
    }

    private static Reply reply(HeartbeatReply reply) {
        return Reply.of(
                new ConsumerGroupHeartbeatResponseData()
                        .setMemberId(reply.memberId())
                        .setMemberEpoch(reply.memberEpoch())
                        .setHeartbeatIntervalMs(reply.intervalMillis())
                        .setAssignment(
                                reply.assignment()
                                        .map(ConsumerGroupHeartbeatHandler::assignment)
                                        .orElse(null)));
    }

    private static ConsumerGroupHeartbeatResponseData.Assignment assignment(
            Set<TopicIdPartition> partitions) {
        Map<UUID, ConsumerGroupHeartbeatResponseData.TopicPartitions> byTopic =
                new LinkedHashMap<>();
        for (TopicIdPartition partition : partitions) {
            byTopic.computeIfAbsent(
                            partition.topicId(),
                            id ->
                                    new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                            .setTopicId(Fields.toKafka(id)))
                    .partitions()
                    .add(partition.partition());
        }
        return new ConsumerGroupHeartbeatResponseData.Assignment()
                .setTopicPartitions(List.copyOf(byTopic.values()));
    }

    @Override
    public Reply rejected(
            KafkaRequest<ConsumerGroupHeartbeatRequestData> request, RejectedException rejection) {
        Errors error =
                rejection.metadata().containsKey(GROUP_TYPE)
                        ? Errors.GROUP_ID_NOT_FOUND
                        : GroupErrors.of(rejection);
        return Reply.of(
                new ConsumerGroupHeartbeatResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(rejection.getMessage()));
    }
}
