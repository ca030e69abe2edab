package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.request.Change;
import io.kq.broker.request.MutationQuota;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import io.kq.protocol.config.TopicConfig;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Serves requests to create topics. It authorizes and audits a request, checks it against the topic
 * policy, charges its partitions to the caller's mutation quota, and submits it to the controller,
 * which places the replicas. Any thread; never blocks.
 */
public final class TopicCreator {

    /** The most topics in one {@link #createAll}. */
    public static final int TOPICS_MAX = 1000;

    private static final String COLLISION_WARNING =
            "Due to limitations in metric names, topics with a period ('.') or underscore ('_')"
                    + " could collide. To avoid issues it is best to use either, but not both.";

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final LiveSettings settings;

    TopicCreator(MetadataSource metadata, MetadataChanges changes, LiveSettings settings) {
        this.settings = settings;
        this.metadata = metadata;
        this.changes = changes;
    }

    /** One topic to create, with the id that deduplicates retries. */
    public record Request(UUID id, CreateTopic operation) {

        /**
         * Drops {@code share.retention.holders}. Tools copy it with another topic's configs, but it
         * describes the unfinished share group records of that other topic.
         */
        public Request {
            Map<String, String> configs = new LinkedHashMap<>(operation.configs());
            configs.remove(TopicConfig.SHARE_RETENTION_HOLDERS.key());
            operation =
                    new CreateTopic(
                            operation.name(),
                            operation.partitionCount(),
                            operation.replicationFactor(),
                            operation.assignments(),
                            configs,
                            operation.validateOnly(),
                            operation.ifNotExists());
        }

        private Resource resource() {
            return Resource.topic(operation.name());
        }
    }

    /** Creates one topic. */
    public CompletableFuture<CreatedTopic> create(RequestContext context, Request request) {
        context.require(Operation.CREATE_TOPICS, request.resource());
        return context.audited(
                change(List.of(request)),
                () ->
                        context.mutations()
                                .charged(mutations(request), () -> submit(context, request)));
    }

    private CompletableFuture<CreatedTopic> submit(RequestContext context, Request request) {
        TopicPolicy policy = policy(context);
        CreateTopic operation = policy.withCheckedDefaults(request.operation());
        Optional<RejectedException> invalid = problem(policy, request);
        TopicImage existing = accepted(policy, operation, invalid).orElse(null);
        if (existing != null) {
            return completedFuture(
                    new CreatedTopic(
                            existing, false, warnings(operation, existing.replicationFactor())));
        }
        if (invalid.isPresent()) {
            return CompletableFuture.failedFuture(invalid.get());
        }
        return changes.call(
                context,
                MetadataChanges.TIMEOUT,
                voter ->
                        voter.submit(Optional.of(request.id()), operation)
                                .thenApply(reply -> created(operation, reply, voter.image())),
                new ControllerRequest.NewTopic(request.id(), operation),
                result -> image -> !result.created() || image.topic(operation.name()).isPresent());
    }

    /**
     * Checks that the minimum compaction lag does not exceed the maximum. The check is skipped if
     * the topic exists, because the controller then ignores the configs.
     */
    private Optional<RejectedException> lagProblem(Request request) {
        CreateTopic operation = request.operation();
        return metadata.image().topic(operation.name()).isPresent()
                ? Optional.empty()
                : InheritedLags.problem(operation.configs(), settings.now());
    }

    private Optional<RejectedException> problem(TopicPolicy policy, Request request) {
        return lagProblem(request).or(() -> policy.violation(request.operation()));
    }

    /** The topic, if the policy has found that it exists and the request accepts that. */
    private static Optional<TopicImage> accepted(
            TopicPolicy policy, CreateTopic operation, Optional<RejectedException> error) {
        return error.filter(
                        e -> e.code() == ErrorCode.TOPIC_ALREADY_EXISTS && operation.ifNotExists())
                .flatMap(exists -> policy.image().topic(operation.name()));
    }

    private static List<Outcome<CreationSummary>> withAccepted(
            TopicPolicy policy, List<Request> requests, List<Outcome<CreationSummary>> outcomes) {
        List<Outcome<CreationSummary>> all = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            CreateTopic operation = requests.get(i).operation();
            all.add(
                    accepted(policy, operation, outcomes.get(i).error())
                            .map(topic -> Outcome.of(existing(operation, topic)))
                            .orElse(outcomes.get(i)));
        }
        return all;
    }

    private static CreationSummary existing(CreateTopic operation, TopicImage topic) {
        int replicas = topic.replicationFactor();
        return new CreationSummary(
                topic.id(),
                false,
                topic.partitions().size(),
                replicas,
                warnings(operation, replicas));
    }

    private TopicPolicy policy(RequestContext context) {
        return new TopicPolicy(context, settings.now(), metadata.image());
    }

    /** The number of partitions that a request will probably create, to be charged to the quota. */
    private int mutations(Request request) {
        CreateTopic operation = request.operation();
        if (operation.validateOnly() || metadata.image().topic(operation.name()).isPresent()) {
            return 0;
        }
        int named = Math.max(operation.partitionCount(), operation.assignments().size());
        return named > 0 ? named : settings.now().get(NodeKeys.NUM_PARTITIONS);
    }

    /**
     * Creates each topic separately. The request as a whole fails only if it is malformed, or for a
     * reason that a retry may remove; some topics may have been created by then.
     *
     * @return an outcome for each request, in order
     */
    public CompletableFuture<Applied<List<Outcome<CreationSummary>>>> createAll(
            RequestContext context, List<Request> requests) {
        if (requests.size() > TOPICS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            requests.size()
                                    + " topics in one request; the maximum is "
                                    + TOPICS_MAX)
                    .with("field", "topics");
        }
        // Set before the outcomes complete; it stays this node's version if nothing is submitted.
        AtomicLong version = new AtomicLong(metadata.image().index());
        TopicPolicy policy = policy(context);
        return context.audited(
                        change(requests),
                        () ->
                                Batches.<Request, CreationSummary>checked(
                                                requests,
                                                request ->
                                                        context.check(
                                                                        Operation.CREATE_TOPICS,
                                                                        request.resource())
                                                                .or(() -> problem(policy, request)),
                                                allowed -> submitCharged(context, allowed, version))
                                        .thenApply(all -> withAccepted(policy, requests, all)),
                        Outcome::auditResults)
                .thenApply(outcomes -> new Applied<>(outcomes, version.get()));
    }

    /** Submits the requests that the client's quota admits. */
    private CompletableFuture<List<Outcome<CreationSummary>>> submitCharged(
            RequestContext context, List<Request> requests, AtomicLong version) {
        MutationQuota quota = context.mutations();
        List<Integer> reserved = new ArrayList<>();
        return Batches.checked(
                requests,
                request -> {
                    int count = mutations(request);
                    Optional<RejectedException> exceeded = quota.reserve(count);
                    if (exceeded.isEmpty()) {
                        reserved.add(count);
                    }
                    return exceeded;
                },
                admitted ->
                        submitAll(context, admitted, version)
                                .whenComplete((outcomes, failure) -> {
                                    for (int i = 0; i < reserved.size(); i++) {
                                        Throwable error =
                                                outcomes == null
                                                        ? failure
                                                        : outcomes.get(i).error().orElse(null);
                                        if (error != null) {
                                            quota.refund(reserved.get(i), error);
                                        }
                                    }
                                }));
    }

    private CompletableFuture<List<Outcome<CreationSummary>>> submitAll(
            RequestContext context, List<Request> requests, AtomicLong version) {
        if (requests.isEmpty()) {
            return completedFuture(List.of());
        }
        Map<UUID, CreateTopic> byId = new LinkedHashMap<>();
        TopicPolicy policy = policy(context);
        requests.forEach(
                request -> byId.put(request.id(), policy.withCheckedDefaults(request.operation())));
        if (byId.size() < requests.size()) {
            throw reusedId("two topics of one request");
        }
        CompletableFuture<Applied<List<Outcome<CreationSummary>>>> applied =
                changes.call(
                        context,
                        MetadataChanges.TIMEOUT,
                        voter -> decideAll(byId, voter),
                        new ControllerRequest.NewTopics(byId),
                        result -> image -> image.index() >= result.version());
        return applied.thenApply(result -> {
            version.set(result.version());
            return result.reply();
        });
    }

    private static CompletableFuture<Applied<List<Outcome<CreationSummary>>>> decideAll(
            Map<UUID, CreateTopic> byId, MetadataQuorum voter) {
        Iterator<CompletableFuture<TopicCreation>> replies = voter.submitAll(byId).iterator();
        List<CompletableFuture<Outcome<CreationSummary>>> outcomes = new ArrayList<>();
        for (CreateTopic operation : byId.values()) {
            CompletableFuture<CreationSummary> summary =
                    replies.next().thenApply(reply -> summary(operation, reply));
            outcomes.add(Outcome.capture(() -> summary).thenApply(TopicCreator::requireFinal));
        }
        return Batches.all(outcomes).thenApply(all -> new Applied<>(all, voter.image().index()));
    }

    /** A retriable error fails the whole attempt, which is repeated with the same request ids. */
    private static Outcome<CreationSummary> requireFinal(Outcome<CreationSummary> outcome) {
        Optional<RejectedException> error = outcome.error();
        if (error.isPresent() && error.get().code().isRetriable()) {
            throw error.get().indefinite();
        }
        return outcome;
    }

    private static CreationSummary summary(CreateTopic operation, TopicCreation reply) {
        requireSameTopic(operation, reply);
        List<List<Integer>> assignments = reply.assignments();
        int replicationFactor = assignments.isEmpty() ? 0 : assignments.get(0).size();
        return new CreationSummary(
                reply.topicId(),
                reply.created(),
                assignments.size(),
                replicationFactor,
                warnings(operation, replicationFactor));
    }

    private static CreatedTopic created(
            CreateTopic operation, TopicCreation reply, MetadataImage image) {
        requireSameTopic(operation, reply);
        TopicImage topic =
                image.topic(reply.topicId())
                        .orElseGet(() ->
                                new TopicImage(
                                        reply.topicId(),
                                        reply.name(),
                                        plannedPartitions(reply),
                                        operation.configs(),
                                        false,
                                        0,
                                        image.brokerConfigs().defaultMinIsr()));
        return new CreatedTopic(
                topic, reply.created(), warnings(operation, topic.replicationFactor()));
    }

    /** Builds the partitions of a reply, for a topic or partitions that are not in the image. */
    static List<PartitionImage> plannedPartitions(TopicCreation reply) {
        return reply.assignments().stream()
                .map(replicas ->
                        new PartitionImage(
                                replicas, replicas, List.of(), PartitionImage.NO_LEADER, 0, 0))
                .toList();
    }

    /** A request id that was used before gets that request's reply, even for another topic. */
    private static void requireSameTopic(CreateTopic operation, TopicCreation reply) {
        if (!reply.name().equals(operation.name())) {
            throw reusedId("topics " + reply.name() + " and " + operation.name());
        }
    }

    private static RejectedException reusedId(String users) {
        return new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "each change needs its own request_id, but " + users + " have the same one")
                .with("field", "request_id");
    }

    private static List<String> warnings(CreateTopic operation, int replicationFactor) {
        List<String> warnings = new ArrayList<>();
        if (TopicName.canCollide(operation.name())) {
            warnings.add(COLLISION_WARNING);
        }
        warnings.addAll(ConfigWarnings.ofTopic(operation.configs(), replicationFactor));
        return warnings;
    }

    private static Change change(List<Request> requests) {
        return new Change(
                Operation.CREATE_TOPICS,
                requests.stream().map(Request::resource).toList(),
                () -> requests.stream().map(Request::operation).toList().toString(),
                requests.stream().allMatch(request -> request.operation().validateOnly()));
    }
}
