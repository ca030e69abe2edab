package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.config.LiveSettings;
import io.kq.broker.config.TopicKeys;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.ReservedTopics;
import io.kq.broker.request.Resource;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Implements {@code auto.create.topics.enable}: creates missing topics with the cluster's defaults,
 * for clients that request this when they look a topic up. Concurrent lookups on this node share
 * one creation. Any thread may call it, and it never blocks.
 */
final class AutoCreation {

    /** Later requests on the client's connection wait behind the lookup, so this is short. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final LiveSettings settings;
    private final MetadataChanges changes;
    private final TopicCreator creator;

    /** Waits until every live broker has applied a change. */
    private final Propagation propagation;

    /** The creations in progress, by topic. Each completes with its error, or empty. */
    private final Map<String, CompletableFuture<Optional<RejectedException>>> pending =
            new ConcurrentHashMap<>();

    AutoCreation(
            LiveSettings settings,
            MetadataChanges changes,
            TopicCreator creator,
            Propagation propagation) {
        this.settings = settings;
        this.changes = changes;
        this.creator = creator;
        this.propagation = propagation;
    }

    /**
     * Creates the topics with the cluster's defaults, if {@code auto.create.topics.enable} is true.
     * Completes with the errors by topic.
     */
    CompletableFuture<Map<String, RejectedException>> create(
            RequestContext context, List<String> missing) {
        if (missing.isEmpty() || !settings.now().get(TopicKeys.AUTO_CREATE_TOPICS)) {
            return completedFuture(Map.of());
        }
        return createAll(context, missing.stream().map(AutoCreation::withDefaults).toList());
    }

    private static CreateTopic withDefaults(String name) {
        return new CreateTopic(name, 0, 0, List.of(), Map.of(), false, true);
    }

    /**
     * Creates the topics with the caller's permissions, regardless of that setting. Invalid and
     * reserved names are skipped. Completes with the errors by topic.
     */
    CompletableFuture<Map<String, RejectedException>> createAll(
            RequestContext context, List<CreateTopic> topics) {
        Map<String, CompletableFuture<Optional<RejectedException>>> awaited = new HashMap<>();
        List<CreateTopic> started = new ArrayList<>();
        for (CreateTopic topic : topics) {
            String name = topic.name();
            if (TopicName.problem(name).isEmpty() && !ReservedTopics.contains(name)) {
                awaited.put(name, join(context, topic, started));
            }
        }
        if (!started.isEmpty()) {
            start(context.withTimeout(TIMEOUT), started);
        }
        return Batches.all(List.copyOf(awaited.values()))
                .thenApply(done -> {
                    Map<String, RejectedException> errors = new HashMap<>();
                    awaited.forEach((name, result) ->
                            result.join().ifPresent(error -> errors.put(name, error)));
                    return errors;
                });
    }

    /**
     * Creates the offsets topic, regardless of the settings and of the caller's permission to
     * create topics.
     *
     * @return the error, by the topic's name
     */
    CompletableFuture<Map<String, RejectedException>> createOffsetsTopic(RequestContext context) {
        RequestContext node = context.asInternal("offsets topic");
        List<CreateTopic> started = new ArrayList<>();
        CompletableFuture<Optional<RejectedException>> result =
                join(node, withDefaults(OffsetsTopic.NAME), started);
        if (!started.isEmpty()) {
            start(node.withTimeout(TIMEOUT), started);
        }
        return result.thenApply(
                error -> error.map(one -> Map.of(OffsetsTopic.NAME, one)).orElse(Map.of()));
    }

    /** Joins the topic's creation, and adds it to {@code started} if this request must run it. */
    private CompletableFuture<Optional<RejectedException>> join(
            RequestContext context, CreateTopic topic, List<CreateTopic> started) {
        String name = topic.name();
        Optional<RejectedException> denial =
                context.check(Operation.CREATE_TOPICS, Resource.topic(name));
        if (denial.isPresent()) {
            return completedFuture(denial);
        }
        if (started.size() == TopicCreator.TOPICS_MAX) {
            // The client retries, and its next request creates the rest.
            return completedFuture(Optional.of(inProgress(name)));
        }
        CompletableFuture<Optional<RejectedException>> own = new CompletableFuture<>();
        CompletableFuture<Optional<RejectedException>> other = pending.putIfAbsent(name, own);
        if (other != null) {
            return other;
        }
        started.add(topic);
        return own;
    }

    private void start(RequestContext context, List<CreateTopic> started) {
        List<String> names = started.stream().map(CreateTopic::name).toList();
        List<TopicCreator.Request> requests =
                started.stream()
                        .map(operation ->
                                new TopicCreator.Request(changes.newRequestId(), operation))
                        .toList();
        CompletableFuture<Outcome<Applied<List<Outcome<CreationSummary>>>>> batch =
                Outcome.capture(() ->
                        creator.createAll(context, requests)
                                .thenCompose(applied ->
                                        propagation
                                                .await(context, names)
                                                .thenApply(done -> applied)));
        for (int i = 0; i < names.size(); i++) {
            int position = i;
            String name = names.get(i);
            finish(name, batch.thenApply(outcome -> error(name, outcome, position)));
        }
    }

    private void finish(String name, CompletableFuture<Optional<RejectedException>> result) {
        var _ =
                result.whenComplete((error, bug) -> {
                    CompletableFuture<Optional<RejectedException>> waiters =
                            Objects.requireNonNull(pending.remove(name));
                    if (bug == null) {
                        waiters.complete(error);
                    } else {
                        waiters.completeExceptionally(bug);
                    }
                });
    }

    private static Optional<RejectedException> error(
            String name, Outcome<Applied<List<Outcome<CreationSummary>>>> batch, int position) {
        // The batch as a whole fails only if the controller is unavailable or slow.
        return batch.error().isPresent()
                ? Optional.of(inProgress(name))
                : batch.value()
                        .reply()
                        .get(position)
                        .error()
                        // Clients do not expect QUOTA_EXCEEDED from a lookup, but they retry
                        // NO_LEADER.
                        .map(error ->
                                error.code() == ErrorCode.QUOTA_EXCEEDED
                                        ? new RejectedException(
                                                ErrorCode.NO_LEADER, error.getMessage())
                                        : error);
    }

    private static RejectedException inProgress(String name) {
        return new RejectedException(ErrorCode.NO_LEADER, "Topic '" + name + "' is being created.");
    }
}
