package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Outcome;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsResponseData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** AlterPartitionReassignments: starts or cancels each partition's reassignment separately. */
final class AlterPartitionReassignmentsHandler
        implements ApiHandler<AlterPartitionReassignmentsRequestData> {

    private final AdminOperations admin;

    AlterPartitionReassignmentsHandler(AdminOperations admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<AlterPartitionReassignmentsRequestData> api() {
        return ServedApi.of(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                AlterPartitionReassignmentsRequestData.class,
                0,
                1,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(
            KafkaRequest<AlterPartitionReassignmentsRequestData> request) {
        AlterPartitionReassignmentsRequestData body = request.body();
        AdminRequests.requireWithinLimit(
                body.topics().stream().mapToLong(topic -> topic.partitions().size()).sum(),
                "partitions");
        List<Reassignment> reassignments = new ArrayList<>();
        for (ReassignableTopic topic : body.topics()) {
            for (ReassignablePartition partition : topic.partitions()) {
                if (partition.partitionIndex() >= 0) {
                    reassignments.add(
                            new Reassignment(
                                    new TopicPartition(topic.name(), partition.partitionIndex()),
                                    Optional.ofNullable(partition.replicas())));
                }
            }
        }
        RequestContext context = AdminRequests.context(request, body.timeoutMs());
        return admin.partitions()
                .reassignEach(context, reassignments, !body.allowReplicationFactorChange())
                .thenCompose(outcomes ->
                        AdminRequests.propagated(admin.propagation(), context, outcomes))
                .thenApply(outcomes -> Reply.of(response(body, outcomes.iterator())));
    }

    private static AlterPartitionReassignmentsResponseData response(
            AlterPartitionReassignmentsRequestData body,
            Iterator<Outcome<TopicPartition>> outcomes) {
        AlterPartitionReassignmentsResponseData response =
                new AlterPartitionReassignmentsResponseData()
                        .setErrorMessage(null)
                        .setAllowReplicationFactorChange(body.allowReplicationFactorChange());
        for (ReassignableTopic topic : body.topics()) {
            ReassignableTopicResponse topicResponse =
                    new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition partition : topic.partitions()) {
                int index = partition.partitionIndex();
                Outcome<TopicPartition> outcome =
                        index >= 0
                                ? outcomes.next()
                                : Outcome.failed(AdminRequests.negativePartition(index));
                topicResponse
                        .partitions()
                        .add(
                                new ReassignablePartitionResponse()
                                        .setPartitionIndex(index)
                                        .setErrorCode(AdminRequests.code(outcome))
                                        .setErrorMessage(AdminRequests.message(outcome)));
            }
            response.responses().add(topicResponse);
        }
        return response;
    }
}
