package io.kq.broker.kafka.admin;

import io.kq.broker.census.Scans;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseBroker;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponsePartition;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Metadata: brokers, topics and leaders from this node's image, creating missing topics on request.
 */
final class MetadataHandler implements ApiHandler<MetadataRequestData> {

    /**
     * The most failed topics in a response; further ones are left out. Kafka's response class takes
     * quadratic time for entries with equal hashes, which a client could otherwise exploit.
     */
    static final int FAILED_TOPICS_MAX = 10_000;

    private static final int FIRST_WITH_LISTENER_ERROR = 6;
    private static final int FIRST_WITH_ID_LOOKUP = 12;

    private final int nodeId;
    private final MetadataSource metadata;
    private final TopicCatalog catalog;
    private final Scans scans;
    private final ControllerFailover failover;

    MetadataHandler(
            int nodeId,
            MetadataSource metadata,
            TopicCatalog catalog,
            Scans scans,
            ControllerFailover failover) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.catalog = catalog;
        this.scans = scans;
        this.failover = failover;
    }

    @Override
    public ServedApi<MetadataRequestData> api() {
        return ServedApi.of(
                ApiKeys.METADATA, MetadataRequestData.class, 0, 13, ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<MetadataRequestData> request) {
        if (asksForAll(request)) {
            return scans.runIfLarge(
                    metadata.image(), () -> Reply.of(new Response(request, Map.of()).build()));
        }
        List<String> names = new ArrayList<>();
        for (MetadataRequestTopic topic : named(request)) {
            if (isById(topic) ? request.version() < FIRST_WITH_ID_LOOKUP : topic.name() == null) {
                throw AdminRequests.invalid(
                        "A topic needs a name, or an id from Metadata version 12.");
            }
            if (!isById(topic)) {
                names.add(topic.name());
            }
        }
        return catalog.createMissing(
                        request.context(), names, request.body().allowAutoTopicCreation())
                .thenCombine(
                        leadersSettled(request, names),
                        (creationErrors, settled) ->
                                Reply.of(new Response(request, creationErrors).build()));
    }

    /**
     * A client that is told of a dead leader again doubles its backoff, and so learns of the next
     * one long after the election. Completes on the connection's event loop if it has to wait.
     */
    private CompletionStage<Void> leadersSettled(
            KafkaRequest<MetadataRequestData> request, List<String> names) {
        CompletableFuture<Void> settled =
                failover.settled(node -> leadsAny(node, request, names)).toCompletableFuture();
        if (settled.isDone()) {
            return settled;
        }
        CompletableFuture<Void> released = new CompletableFuture<>();
        request.onCancel(() -> released.complete(null));
        var _ =
                settled.thenRunAsync(
                        () -> released.complete(null), request.connection().eventLoop());
        return released;
    }

    private boolean leadsAny(
            int node, KafkaRequest<MetadataRequestData> request, List<String> names) {
        MetadataImage image = metadata.image();
        Stream<TopicImage> byId =
                named(request).stream()
                        .filter(MetadataHandler::isById)
                        .flatMap(
                                topic -> image.topic(AdminRequests.uuid(topic.topicId())).stream());
        Stream<TopicImage> byName = names.stream().flatMap(name -> image.topic(name).stream());
        Map<String, TopicImage> topics = new HashMap<>();
        Stream.concat(byId, byName).forEach(topic -> topics.put(topic.name(), topic));
        return TopicCatalog.visible(request.context(), topics.values())
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() == node);
    }

    /** Kafka's own error response repeats any number of topics, in a table that grows. */
    @Override
    public Reply rejected(KafkaRequest<MetadataRequestData> request, RejectedException rejection) {
        short error = ErrorMapping.CLUSTER.of(rejection).code();
        List<MetadataResponseTopic> topics =
                named(request).stream()
                        .limit(FAILED_TOPICS_MAX)
                        .map(topic ->
                                new MetadataResponseTopic()
                                        .setName(Objects.requireNonNullElse(topic.name(), ""))
                                        .setTopicId(topic.topicId())
                                        .setErrorCode(error))
                        .toList();
        return Reply.of(new MetadataResponseData().setErrorCode(error).setTopics(table(topics)));
    }

    private static MetadataResponseTopicCollection table(List<MetadataResponseTopic> topics) {
        var table = new MetadataResponseTopicCollection(AdminRequests.tableSize(topics.size()));
        table.addAll(topics);
        return table;
    }

    private static List<MetadataRequestTopic> named(KafkaRequest<MetadataRequestData> request) {
        return Objects.requireNonNullElse(request.body().topics(), List.of());
    }

    /** Version 0 has no null array, and asks for all topics with an empty one. */
    private static boolean asksForAll(KafkaRequest<MetadataRequestData> request) {
        return request.body().topics() == null
                || (request.version() == 0 && named(request).isEmpty());
    }

    private static boolean isById(MetadataRequestTopic topic) {
        return !topic.topicId().equals(Uuid.ZERO_UUID);
    }

    /** One response, built from a single image. */
    private final class Response {

        private final KafkaRequest<MetadataRequestData> request;
        private final Map<String, RejectedException> creationErrors;
        private final MetadataImage image = metadata.image();
        private final ListenerView view;
        private final Set<Integer> reachable;

        Response(
                KafkaRequest<MetadataRequestData> request,
                Map<String, RejectedException> creationErrors) {
            this.request = request;
            this.creationErrors = creationErrors;
            this.view = new ListenerView(image, request.connection().listenerName());
            this.reachable = view.reachable();
        }

        MetadataResponseData build() {
            MetadataResponseData response =
                    new MetadataResponseData()
                            .setClusterId(image.cluster().id())
                            .setControllerId(
                                    view.controllerId(metadata.controller().nodeId(), nodeId));
            for (ListenerView.Broker broker : view.brokers(false)) {
                response.brokers()
                        .add(
                                new MetadataResponseBroker()
                                        .setNodeId(broker.id())
                                        .setHost(broker.host())
                                        .setPort(broker.port())
                                        .setRack(broker.rack()));
            }
            if (request.body().includeClusterAuthorizedOperations()) {
                response.setClusterAuthorizedOperations(
                        ListenerView.clusterOperations(request.context()));
            }
            if (asksForAll(request)) {
                return response.setTopics(
                        table(
                                TopicCatalog.visible(request.context(), image.topics().values())
                                        .map(this::describe)
                                        .toList()));
            }
            return response.setTopics(table(describeNamed()));
        }

        private List<MetadataResponseTopic> describeNamed() {
            List<MetadataResponseTopic> results = new ArrayList<>();
            Set<String> names = new HashSet<>();
            Set<Uuid> ids = new HashSet<>();
            int failed = 0;
            for (MetadataRequestTopic topic : named(request)) {
                if (isById(topic) ? ids.add(topic.topicId()) : names.add(topic.name())) {
                    MetadataResponseTopic result =
                            isById(topic) ? byId(topic.topicId()) : byName(topic.name());
                    if (result.errorCode() == Errors.NONE.code() || ++failed <= FAILED_TOPICS_MAX) {
                        results.add(result);
                    }
                }
            }
            return results;
        }

        private MetadataResponseTopic byName(String name) {
            Outcome<TopicImage> found = TopicCatalog.find(request.context(), name, image);
            if (found.error().isEmpty()) {
                return describe(found.value());
            }
            RejectedException error = creationErrors.getOrDefault(name, found.error().get());
            return new MetadataResponseTopic()
                    .setName(name)
                    .setErrorCode(ErrorMapping.CLUSTER.of(error).code());
        }

        private MetadataResponseTopic byId(Uuid id) {
            Outcome<TopicImage> found =
                    TopicCatalog.find(request.context(), AdminRequests.uuid(id), image);
            if (found.error().isEmpty()) {
                return describe(found.value());
            }
            boolean unknown = found.error().get().code() == ErrorCode.TOPIC_NOT_FOUND;
            return new MetadataResponseTopic()
                    .setName(null)
                    .setTopicId(id)
                    .setErrorCode(
                            unknown ? Errors.UNKNOWN_TOPIC_ID.code() : AdminRequests.code(found));
        }

        private MetadataResponseTopic describe(TopicImage topic) {
            MetadataResponseTopic result =
                    new MetadataResponseTopic()
                            .setName(topic.name())
                            .setTopicId(AdminRequests.uuid(topic.id()))
                            .setIsInternal(topic.internal());
            for (int index = 0; index < topic.partitions().size(); index++) {
                result.partitions()
                        .add(describe(topic.partitions().get(index)).setPartitionIndex(index));
            }
            if (request.body().includeTopicAuthorizedOperations()) {
                result.setTopicAuthorizedOperations(
                        AuthorizedOperations.of(request.context(), Resource.topic(topic.name())));
            }
            return result;
        }

        private MetadataResponsePartition describe(PartitionImage partition) {
            List<Integer> offline = ListenerView.offlineReplicas(partition, reachable);
            return new MetadataResponsePartition()
                    .setErrorCode(error(partition, offline).code())
                    .setLeaderId(ListenerView.leader(partition, reachable))
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setReplicaNodes(listed(partition.replicas()))
                    .setIsrNodes(listed(partition.isr()))
                    .setOfflineReplicas(offline);
        }

        /** Clients of version 0 expect every replica to be in the list of brokers. */
        private List<Integer> listed(List<Integer> replicas) {
            return request.version() == 0
                    ? replicas.stream().filter(reachable::contains).toList()
                    : replicas;
        }

        private Errors error(PartitionImage partition, List<Integer> offline) {
            if (reachable.contains(partition.leader())) {
                return request.version() == 0 && !offline.isEmpty()
                        ? Errors.REPLICA_NOT_AVAILABLE
                        : Errors.NONE;
            }
            return image.isUp(partition.leader()) && request.version() >= FIRST_WITH_LISTENER_ERROR
                    ? Errors.LISTENER_NOT_FOUND
                    : Errors.LEADER_NOT_AVAILABLE;
        }
    }
}
