package io.kq.broker.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.admin.AdminRequests.Item;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Outcome;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.kq.kafka.shaded.common.message.CreatePartitionsResponseData;
import io.kq.kafka.shaded.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** CreatePartitions. It responds when every broker knows the partitions and their leaders serve. */
final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequestData> {

    private final MetadataSource metadata;
    private final AdminOperations admin;

    CreatePartitionsHandler(MetadataSource metadata, AdminOperations admin) {
        this.metadata = metadata;
        this.admin = admin;
    }

    @Override
    public ServedApi<CreatePartitionsRequestData> api() {
        return ServedApi.of(
                ApiKeys.CREATE_PARTITIONS,
                CreatePartitionsRequestData.class,
                0,
                3,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<CreatePartitionsRequestData> request) {
        CreatePartitionsRequestData body = request.body();
        AdminRequests.requireWithinLimit(body.topics().size(), "topics");
        RequestContext context = AdminRequests.mutationContext(request, body.timeoutMs(), 3);
        List<Item<CreatePartitionsTopic>> items =
                AdminRequests.distinct(body.topics(), CreatePartitionsTopic::name);
        DryRunBudget budget = new DryRunBudget(metadata.image());
        return AdminRequests.each(
                        items,
                        item ->
                                grow(
                                        context,
                                        translate(item.unique(), body.validateOnly()),
                                        budget))
                .thenCompose(outcomes ->
                        body.validateOnly() ? completedFuture(outcomes) : served(context, outcomes))
                .thenApply(outcomes ->
                        AdminRequests.mutationReply(
                                context, outcomes, response(items, outcomes)::setThrottleTimeMs));
    }

    /** Keeps only the name: the partitions planned by a dry run count towards no limit. */
    private CompletableFuture<String> grow(
            RequestContext context, AddPartitions operation, DryRunBudget budget) {
        // Charging a denied topic would reveal its partition count.
        if (operation.validateOnly()
                && context.allows(Operation.CREATE_PARTITIONS, Resource.topic(operation.name()))) {
            budget.charge(operation);
        }
        return admin.topics()
                .addPartitions(context, admin.changes().newRequestId(), operation)
                .thenApply(TopicImage::name);
    }

    private AddPartitions translate(CreatePartitionsTopic topic, boolean validateOnly) {
        if (topic.assignments() == null) {
            return new AddPartitions(topic.name(), topic.count(), List.of(), validateOnly);
        }
        if (topic.assignments().isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "The assignment of the new partitions is empty.");
        }
        List<List<Integer>> assignments =
                topic.assignments().stream().map(CreatePartitionsAssignment::brokerIds).toList();
        return new AddPartitions(
                topic.name(),
                topic.count(),
                admin.partitions().standIns().forNew(assignments),
                validateOnly);
    }

    private CompletableFuture<List<Outcome<String>>> served(
            RequestContext context, List<Outcome<String>> outcomes) {
        List<String> grown =
                outcomes.stream()
                        .filter(outcome -> outcome.error().isEmpty())
                        .map(Outcome::value)
                        .toList();
        return grown.isEmpty()
                ? completedFuture(outcomes)
                : admin.propagation().await(context, grown).thenApply(done -> outcomes);
    }

    private static CreatePartitionsResponseData response(
            List<Item<CreatePartitionsTopic>> items, List<Outcome<String>> outcomes) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        for (int i = 0; i < items.size(); i++) {
            response.results()
                    .add(
                            new CreatePartitionsTopicResult()
                                    .setName(items.get(i).value().name())
                                    .setErrorCode(AdminRequests.code(outcomes.get(i)))
                                    .setErrorMessage(AdminRequests.message(outcomes.get(i))));
        }
        return response;
    }
}
