package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData.TopicPartitions;
import io.kq.kafka.shaded.common.message.ElectLeadersResponseData;
import io.kq.kafka.shaded.common.message.ElectLeadersResponseData.PartitionResult;
import io.kq.kafka.shaded.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.ElectionResult;
import io.kq.metadata.decision.MetadataOperation.ElectLeaders;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** ElectLeaders: preferred or unclean elections, for the named partitions or for all. */
final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequestData> {

    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final AdminOperations admin;

    ElectLeadersHandler(AdminOperations admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<ElectLeadersRequestData> api() {
        return ServedApi.of(
                ApiKeys.ELECT_LEADERS, ElectLeadersRequestData.class, 0, 2, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ElectLeadersRequestData> request) {
        ElectLeadersRequestData body = request.body();
        if (body.electionType() != PREFERRED && body.electionType() != UNCLEAN) {
            throw AdminRequests.invalid("The election type must be preferred or unclean.");
        }
        RequestContext context = AdminRequests.context(request, body.timeoutMs());
        if (body.topicPartitions() == null) {
            return elect(context, body, List.of()).thenApply(ElectLeadersHandler::replyForAll);
        }
        AdminRequests.requireWithinLimit(
                body.topicPartitions().stream().mapToLong(topic -> topic.partitions().size()).sum(),
                "partitions");
        Set<TopicPartition> named = new LinkedHashSet<>();
        for (TopicPartitions topic : body.topicPartitions()) {
            topic.partitions().stream()
                    .filter(index -> index >= 0)
                    .forEach(index -> named.add(new TopicPartition(topic.topic(), index)));
        }
        if (named.isEmpty()) {
            // To the controller, an empty list means every partition.
            context.require(Operation.ALTER_CLUSTER);
            return replyForNamed(body, List.of()).now();
        }
        return elect(context, body, List.copyOf(named))
                .thenApply(results -> replyForNamed(body, results));
    }

    private CompletableFuture<List<ElectionResult>> elect(
            RequestContext context, ElectLeadersRequestData body, List<TopicPartition> partitions) {
        ElectLeaders operation =
                new ElectLeaders(body.electionType() == UNCLEAN, partitions, List.of());
        return admin.partitions()
                .elect(context, admin.changes().newRequestId(), operation)
                .thenCompose(applied ->
                        admin.propagation()
                                .await(context, List.of())
                                .thenApply(done -> applied.reply()));
    }

    private static Reply replyForAll(List<ElectionResult> results) {
        Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        for (ElectionResult result : results) {
            topics.computeIfAbsent(
                            result.partition().topic(),
                            name -> new ReplicaElectionResult().setTopic(name))
                    .partitionResult()
                    .add(result(result));
        }
        return Reply.of(
                new ElectLeadersResponseData()
                        .setReplicaElectionResults(List.copyOf(topics.values())));
    }

    private static Reply replyForNamed(ElectLeadersRequestData body, List<ElectionResult> results) {
        Map<TopicPartition, ElectionResult> byPartition = new HashMap<>();
        results.forEach(result -> byPartition.put(result.partition(), result));
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        for (TopicPartitions topic : body.topicPartitions()) {
            ReplicaElectionResult topicResult = new ReplicaElectionResult().setTopic(topic.topic());
            for (int index : topic.partitions()) {
                topicResult
                        .partitionResult()
                        .add(
                                index < 0
                                        ? failed(index, AdminRequests.negativePartition(index))
                                        : result(
                                                Objects.requireNonNull(
                                                        byPartition.get(
                                                                new TopicPartition(
                                                                        topic.topic(), index)))));
            }
            response.replicaElectionResults().add(topicResult);
        }
        return Reply.of(response);
    }

    private static PartitionResult result(ElectionResult result) {
        int index = result.partition().partition();
        if (result.refusal().isPresent()) {
            return failed(index, result.refusal().get());
        }
        return new PartitionResult()
                .setPartitionId(index)
                .setErrorCode((result.elected() ? Errors.NONE : Errors.ELECTION_NOT_NEEDED).code())
                .setErrorMessage(null);
    }

    private static PartitionResult failed(int index, RejectedException error) {
        return new PartitionResult()
                .setPartitionId(index)
                .setErrorCode(ErrorMapping.CLUSTER.of(error).code())
                .setErrorMessage(AdminRequests.message(error));
    }
}
