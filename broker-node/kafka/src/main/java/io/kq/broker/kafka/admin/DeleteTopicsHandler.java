package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.admin.AdminRequests.Item;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Outcome;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import io.kq.kafka.shaded.common.message.DeleteTopicsResponseData.DeletableTopicResultCollection;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** DeleteTopics, by name or by id. It responds when no broker lists the topics any more. */
final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequestData> {

    private final AdminOperations admin;

    DeleteTopicsHandler(AdminOperations admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<DeleteTopicsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DELETE_TOPICS, DeleteTopicsRequestData.class, 1, 6, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DeleteTopicsRequestData> request) {
        DeleteTopicsRequestData body = request.body();
        List<DeleteTopicState> topics = new ArrayList<>(body.topics());
        body.topicNames().forEach(name -> topics.add(new DeleteTopicState().setName(name)));
        Optional<RejectedException> overLimit = AdminRequests.overLimit(topics.size(), "topics");
        if (overLimit.isPresent()) {
            // Not all are echoed: the response class takes quadratic time for entries without a
            // name.
            DeleteTopicsResponseData response = emptyResponse(AdminRequests.CHANGES_MAX);
            topics.subList(0, AdminRequests.CHANGES_MAX)
                    .forEach(topic ->
                            response.responses()
                                    .add(result(topic, Outcome.failed(overLimit.get()))));
            return Reply.of(response).now();
        }
        RequestContext context = AdminRequests.mutationContext(request, body.timeoutMs(), 5);
        List<Item<DeleteTopicState>> items = AdminRequests.distinct(topics, topic -> topic);
        return AdminRequests.each(items, item -> delete(context, item.unique()))
                .thenCompose(outcomes ->
                        AdminRequests.propagated(admin.propagation(), context, outcomes))
                .thenApply(outcomes -> {
                    DeleteTopicsResponseData response = emptyResponse(items.size());
                    for (int i = 0; i < items.size(); i++) {
                        response.responses().add(result(items.get(i).value(), outcomes.get(i)));
                    }
                    return AdminRequests.mutationReply(
                            context, outcomes, response::setThrottleTimeMs);
                });
    }

    private static DeleteTopicsResponseData emptyResponse(int topicCount) {
        return new DeleteTopicsResponseData()
                .setResponses(
                        new DeletableTopicResultCollection(AdminRequests.tableSize(topicCount)));
    }

    /** Returns the deleted topic with both its name and its id. */
    private CompletableFuture<DeleteTopicState> delete(
            RequestContext context, DeleteTopicState topic) {
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        if (byId == (topic.name() != null)) {
            throw AdminRequests.invalid(
                    "A topic to delete needs either a name or an id, not both.");
        }
        UUID requestId = admin.changes().newRequestId();
        return byId
                ? admin.topics()
                        .delete(context, requestId, AdminRequests.uuid(topic.topicId()))
                        .thenApply(name -> topic.duplicate().setName(name))
                : admin.topics()
                        .delete(context, requestId, new DeleteTopic(topic.name(), false))
                        .thenApply(id -> topic.duplicate().setTopicId(AdminRequests.uuid(id)));
    }

    private static DeletableTopicResult result(
            DeleteTopicState requested, Outcome<DeleteTopicState> outcome) {
        DeleteTopicState topic = outcome.error().isEmpty() ? outcome.value() : requested;
        DeletableTopicResult result =
                new DeletableTopicResult()
                        .setName(topic.name())
                        .setTopicId(topic.topicId())
                        .setErrorCode(AdminRequests.code(outcome))
                        .setErrorMessage(AdminRequests.message(outcome));
        if (topic.name() != null) {
            return result;
        }
        ErrorCode code = outcome.error().orElseThrow().code();
        if (code == ErrorCode.TOPIC_NOT_FOUND) {
            result.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        }
        // A denial's message names the topic, which a caller that has only its id must not learn.
        return code == ErrorCode.PERMISSION_DENIED ? result.setErrorMessage(null) : result;
    }
}
