package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupLimits;
import io.kq.broker.request.group.GroupMembership;
import io.kq.broker.request.group.StreamsGroups;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import io.kq.kafka.shaded.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.StreamsGroupHeartbeatResponse.Status;
import io.kq.metadata.heartbeat.QueryEndpoints;
import io.kq.metadata.heartbeat.StreamsReply;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.TopicProblem;
import io.kq.metadata.streams.TopologyRules;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** StreamsGroupHeartbeat (KIP-1071): joins with a topology, leaves, and reconciles tasks. */
final class StreamsGroupHeartbeatHandler implements ApiHandler<StreamsGroupHeartbeatRequestData> {
    /** Kafka's default. Clients need a value, although the coordinator ignores task offsets. */
    private static final int TASK_OFFSET_INTERVAL_MILLIS = 60_000;

    private final StreamsGroups groups;

    StreamsGroupHeartbeatHandler(StreamsGroups groups) {
        this.groups = groups;
    }

    @Override
    public ServedApi<StreamsGroupHeartbeatRequestData> api() {
        return ServedApi.of(
                ApiKeys.STREAMS_GROUP_HEARTBEAT,
                StreamsGroupHeartbeatRequestData.class,
                0,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<StreamsGroupHeartbeatRequestData> request) {
        StreamsGroups.authorize(request.context(), request.body().groupId());
        return groups.heartbeat(
                        request.context(),
                        StreamsRequests.parse(
                                request.body(), GroupMembership.client(request.context())))
                .thenApply(StreamsGroupHeartbeatHandler::reply);
    }

    private static Reply reply(StreamsReply reply) {
        StreamsGroupHeartbeatResponseData response =
                new StreamsGroupHeartbeatResponseData()
                        .setMemberId(reply.memberId())
                        .setMemberEpoch(reply.memberEpoch())
                        .setHeartbeatIntervalMs(reply.intervalMillis())
                        .setTaskOffsetIntervalMs(TASK_OFFSET_INTERVAL_MILLIS)
                        .setStatus(statuses(reply))
                        .setEndpointInformationEpoch(reply.endpointEpoch());
        reply.tasks()
                .ifPresent(tasks ->
                        response.setActiveTasks(taskIds(tasks.active()))
                                .setStandbyTasks(taskIds(tasks.standby()))
                                .setWarmupTasks(List.of()));
        reply.endpoints()
                .map(all -> all.stream().map(StreamsGroupHeartbeatHandler::endpoint).toList())
                .ifPresent(response::setPartitionsByUserEndpoint);
        return Reply.of(response);
    }

    /** Never null, which would leave the client with its last statuses. */
    private static List<StreamsGroupHeartbeatResponseData.Status> statuses(StreamsReply reply) {
        List<StreamsGroupHeartbeatResponseData.Status> statuses = new ArrayList<>();
        if (reply.problem().isPresent()) {
            TopicProblem problem = reply.problem().get();
            statuses.add(status(code(problem.kind()), problem.detail()));
        } else if (reply.awaitsFirstAssignment()) {
            statuses.add(
                    status(Status.ASSIGNMENT_DELAYED, "The group is waiting for more members."));
        }
        if (!reply.shutdownRequester().isEmpty()) {
            statuses.add(
                    status(
                            Status.SHUTDOWN_APPLICATION,
                            "Member "
                                    + reply.shutdownRequester()
                                    + " asked all instances to stop."));
        }
        return statuses;
    }

    private static Status code(TopicProblem.Kind kind) {
        return switch (kind) {
            case MISSING_SOURCE_TOPICS -> Status.MISSING_SOURCE_TOPICS;
            case INCORRECTLY_PARTITIONED_TOPICS -> Status.INCORRECTLY_PARTITIONED_TOPICS;
            case MISSING_INTERNAL_TOPICS -> Status.MISSING_INTERNAL_TOPICS;
        };
    }

    private static StreamsGroupHeartbeatResponseData.Status status(Status code, String detail) {
        return new StreamsGroupHeartbeatResponseData.Status()
                .setStatusCode(code.code())
                .setStatusDetail(detail);
    }

    private static List<TaskIds> taskIds(Set<Task> tasks) {
        return Tasks.bySubtopology(tasks).entrySet().stream()
                .map(one ->
                        new TaskIds().setSubtopologyId(one.getKey()).setPartitions(one.getValue()))
                .toList();
    }

    private static EndpointToPartitions endpoint(QueryEndpoints.Partitions one) {
        return new EndpointToPartitions()
                .setUserEndpoint(
                        new Endpoint()
                                .setHost(one.endpoint().host())
                                .setPort(one.endpoint().port()))
                .setActivePartitions(partitions(one.active()))
                .setStandbyPartitions(partitions(one.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, List<Integer>> byTopic) {
        return byTopic.entrySet().stream()
                .map(one ->
                        new TopicPartition().setTopic(one.getKey()).setPartitions(one.getValue()))
                .toList();
    }

    @Override
    public Reply rejected(
            KafkaRequest<StreamsGroupHeartbeatRequestData> request, RejectedException rejection) {
        Errors error =
                TopologyRules.FIELD.equals(rejection.metadata().get(GroupLimits.FIELD))
                        ? Errors.STREAMS_INVALID_TOPOLOGY
                        : GroupErrors.of(rejection);
        return Reply.of(
                new StreamsGroupHeartbeatResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(rejection.getMessage()));
    }
}
