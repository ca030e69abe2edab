package io.kq.broker.kafka.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.admin.AdminRequests.Item;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.Batches;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.CreationSummary;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.request.admin.TopicCreator;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopic;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData.CreatableTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** CreateTopics. It responds when every broker knows the topics and their leaders serve them. */
final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequestData> {

    /** Kafka's value for "the cluster's default"; kq's is 0. */
    private static final int DEFAULT = -1;

    private final AdminOperations admin;

    CreateTopicsHandler(AdminOperations admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<CreateTopicsRequestData> api() {
        return ServedApi.of(
                ApiKeys.CREATE_TOPICS, CreateTopicsRequestData.class, 2, 7, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<CreateTopicsRequestData> request) {
        CreateTopicsRequestData body = request.body();
        AdminRequests.requireWithinLimit(body.topics().size(), "topics");
        RequestContext context = AdminRequests.mutationContext(request, body.timeoutMs(), 6);
        List<Item<CreatableTopic>> items =
                AdminRequests.distinct(body.topics(), CreatableTopic::name);
        List<Outcome<CreateTopic>> operations =
                items.stream().map(item -> translate(item, body.validateOnly())).toList();
        return Batches.<Outcome<CreateTopic>, CreationSummary>checked(
                        operations,
                        Outcome::error,
                        valid ->
                                Batches.inSequence(
                                        valid,
                                        TopicCreator.TOPICS_MAX,
                                        batch -> create(context, batch)))
                .thenApply(outcomes -> {
                    CreateTopicsResponseData response = new CreateTopicsResponseData();
                    for (int i = 0; i < items.size(); i++) {
                        response.topics()
                                .add(
                                        result(context, operations.get(i), outcomes.get(i))
                                                .setName(items.get(i).value().name()));
                    }
                    return AdminRequests.mutationReply(
                            context, outcomes, response::setThrottleTimeMs);
                });
    }

    private CompletableFuture<List<Outcome<CreationSummary>>> create(
            RequestContext context, List<Outcome<CreateTopic>> batch) {
        List<TopicCreator.Request> requests =
                batch.stream()
                        .map(operation ->
                                new TopicCreator.Request(
                                        admin.changes().newRequestId(), operation.value()))
                        .toList();
        return Outcome.capture(() -> admin.creator().createAll(context, requests))
                .thenApply(whole ->
                        whole.error()
                                .map(error ->
                                        Collections.nCopies(
                                                batch.size(),
                                                Outcome.<CreationSummary>failed(error)))
                                .orElseGet(() -> whole.value().reply()))
                .thenCompose(outcomes -> served(context, requests, outcomes));
    }

    private CompletableFuture<List<Outcome<CreationSummary>>> served(
            RequestContext context,
            List<TopicCreator.Request> requests,
            List<Outcome<CreationSummary>> outcomes) {
        List<String> created =
                IntStream.range(0, requests.size())
                        .filter(i ->
                                outcomes.get(i).error().isEmpty()
                                        && outcomes.get(i).value().created())
                        .mapToObj(i -> requests.get(i).operation().name())
                        .toList();
        return created.isEmpty()
                ? completedFuture(outcomes)
                : admin.propagation().await(context, created).thenApply(done -> outcomes);
    }

    private Outcome<CreateTopic> translate(Item<CreatableTopic> item, boolean validateOnly) {
        try {
            CreatableTopic topic = item.unique();
            return Outcome.of(
                    new CreateTopic(
                            topic.name(),
                            count(
                                    topic.numPartitions(),
                                    ErrorCode.INVALID_PARTITIONS,
                                    "partition count"),
                            count(
                                    topic.replicationFactor(),
                                    ErrorCode.INVALID_REPLICATION_FACTOR,
                                    "replication factor"),
                            admin.partitions().standIns().forNew(assignments(topic)),
                            configs(topic),
                            validateOnly,
                            false));
        } catch (RejectedException invalid) {
            return Outcome.failed(invalid);
        }
    }

    private static int count(int value, ErrorCode error, String name) {
        if (value < 1 && value != DEFAULT) {
            throw new RejectedException(
                    error,
                    "The "
                            + name
                            + " must be at least 1, or -1 for the default, not "
                            + value
                            + ".");
        }
        return value == DEFAULT ? 0 : value;
    }

    private static List<List<Integer>> assignments(CreatableTopic topic) {
        List<List<Integer>> assignments = new ArrayList<>();
        for (int index = 0; index < topic.assignments().size(); index++) {
            CreatableReplicaAssignment assignment = topic.assignments().find(index);
            if (assignment == null) {
                throw new RejectedException(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "The assignment must name each partition from 0 once, but lacks partition "
                                + index
                                + ".");
            }
            assignments.add(assignment.brokerIds());
        }
        return assignments;
    }

    private static Map<String, String> configs(CreatableTopic topic) {
        Map<String, String> configs = new HashMap<>();
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null) {
                throw new RejectedException(
                        ErrorCode.INVALID_CONFIG,
                        "The value of config " + config.name() + " is null.");
            }
            configs.put(config.name(), config.value());
        }
        return configs;
    }

    private CreatableTopicResult result(
            RequestContext context,
            Outcome<CreateTopic> operation,
            Outcome<CreationSummary> outcome) {
        CreatableTopicResult result =
                new CreatableTopicResult()
                        .setErrorCode(AdminRequests.code(outcome))
                        .setErrorMessage(AdminRequests.message(outcome));
        if (outcome.error().isPresent()) {
            return result;
        }
        CreationSummary summary = outcome.value();
        result.setTopicId(AdminRequests.uuid(summary.topicId()));
        Optional<List<ConfigEntry>> configs =
                admin.configs()
                        .describeNew(context, operation.value(), summary.replicationFactor());
        if (configs.isEmpty()) {
            return result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        if (summary.partitionCount() > 0) {
            result.setNumPartitions(summary.partitionCount())
                    .setReplicationFactor((short) summary.replicationFactor());
        }
        return result.setConfigs(
                configs.get().stream()
                        .filter(ConfigCodes::isListedForTopic)
                        .map(entry ->
                                new CreatableTopicConfigs()
                                        .setName(entry.name())
                                        .setValue(entry.value())
                                        .setConfigSource(ConfigCodes.source(entry.source())))
                        .toList());
    }
}
