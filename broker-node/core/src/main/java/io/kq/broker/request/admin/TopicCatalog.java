package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.RejectedException;
import io.kq.protocol.Suggestion;
import io.kq.protocol.TopicName;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Looks topics up for clients. Any thread; never blocks. */
public final class TopicCatalog {

    /** Limits how long a client that misspelled a name waits while the quorum is unavailable. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

    private final MetadataSource metadata;
    private final MetadataChanges changes;
    private final AutoCreation autoCreation;

    TopicCatalog(MetadataSource metadata, MetadataChanges changes, AutoCreation autoCreation) {
        this.metadata = metadata;
        this.changes = changes;
        this.autoCreation = autoCreation;
    }

    /** The topics that the caller may describe, in their given order. */
    public static Stream<TopicImage> visible(
            RequestContext context, Collection<TopicImage> topics) {
        return topics.stream().filter(topic -> context.mayDescribe(Resource.topic(topic.name())));
    }

    /**
     * Looks a topic up in {@code image}.
     *
     * @return the topic, or a denial, INVALID_TOPIC_NAME or TOPIC_NOT_FOUND
     */
    public static Outcome<TopicImage> find(
            RequestContext context, String name, MetadataImage image) {
        return context.check(Operation.DESCRIBE_TOPICS, Resource.topic(name))
                .map(Outcome::<TopicImage>failed)
                .or(() -> image.topic(name).map(Outcome::of))
                .orElseGet(() -> Outcome.failed(missing(context, name, image)));
    }

    /**
     * Looks a topic up by its id.
     *
     * @return the topic, or TOPIC_NOT_FOUND, or a denial whose message names the topic
     */
    public static Outcome<TopicImage> find(RequestContext context, UUID id, MetadataImage image) {
        return image.topic(id)
                .map(topic -> find(context, topic.name(), image))
                .orElseGet(() -> Outcome.failed(notFound(id)));
    }

    /**
     * Automatically creates the missing ones among these topics. Topics that the caller may not
     * describe are skipped.
     *
     * @param autoCreate whether the client asks for automatic creation, which the node's settings
     *     and the caller's ACLs must allow. The offsets topic needs none of that.
     * @return the errors by topic: a denial, NO_LEADER while the creation is in progress, or the
     *     controller's rejection
     */
    public CompletableFuture<Map<String, RejectedException>> createMissing(
            RequestContext context, Collection<String> names, boolean autoCreate) {
        MetadataImage image = metadata.image();
        List<String> missing =
                names.stream()
                        .filter(name -> autoCreate || name.equals(OffsetsTopic.NAME))
                        .filter(name -> image.topic(name).isEmpty())
                        .filter(name -> context.mayDescribe(Resource.topic(name)))
                        .distinct()
                        .toList();
        CompletableFuture<Map<String, RejectedException>> ordinary =
                autoCreation.create(context, missing);
        if (!missing.contains(OffsetsTopic.NAME)
                || !image.cluster().supports(Capability.OFFSETS_TOPIC)) {
            return ordinary;
        }
        return ordinary.thenCombine(
                autoCreation.createOffsetsTopic(context),
                (errors, more) -> {
                    Map<String, RejectedException> all = new HashMap<>(errors);
                    all.putAll(more);
                    return all;
                });
    }

    /**
     * Creates the internal topics of a Kafka Streams application as the caller, whatever {@code
     * auto.create.topics.enable} says.
     *
     * @return the errors, as for {@link #createMissing}
     */
    public CompletableFuture<Map<String, RejectedException>> createInternal(
            RequestContext context, List<CreateTopic> topics) {
        return autoCreation.createAll(context, topics);
    }

    /**
     * Looks up one topic. If this node does not know it, it asks the controller, because the topic
     * may have just been created through another node.
     *
     * @param autoCreate whether to {@linkplain #createMissing create} it if it is missing
     */
    public CompletableFuture<TopicImage> get(
            RequestContext context, String name, boolean autoCreate) {
        context.require(Operation.DESCRIBE_TOPICS, Resource.topic(name));
        return createMissing(context, List.of(name), autoCreate)
                .thenCompose(errors ->
                        getOrAskController(context, name, Optional.ofNullable(errors.get(name))));
    }

    private CompletableFuture<TopicImage> getOrAskController(
            RequestContext context, String name, Optional<RejectedException> creationError) {
        MetadataImage image = metadata.image();
        return image.topic(name)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() ->
                        fromController(context, name, CONFIRMATION_TIMEOUT)
                                .exceptionallyCompose(failure ->
                                        failedFuture(
                                                creationError.orElseGet(
                                                        () -> notFound(context, name, image)))));
    }

    /** The topic in the active controller's image. The caller has authorized the request. */
    CompletableFuture<TopicImage> fromController(
            RequestContext context, String name, Duration timeoutMax) {
        return changes.call(
                context,
                timeoutMax,
                voter ->
                        voter.image()
                                .topic(name)
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(
                                        () -> failedFuture(notFound(context, name, voter.image()))),
                new ControllerRequest.DescribeTopic(name),
                topic -> image -> image.topic(name).isPresent());
    }

    private static RejectedException missing(
            RequestContext context, String name, MetadataImage image) {
        return TopicName.problem(name)
                .map(problem -> new RejectedException(ErrorCode.INVALID_TOPIC_NAME, problem))
                .orElseGet(() -> notFound(context, name, image));
    }

    /** TOPIC_NOT_FOUND, with the nearest name as a suggestion if the protocol can carry one. */
    public static RejectedException notFound(
            RequestContext context, String name, MetadataImage image) {
        RejectedException error =
                new RejectedException(
                                ErrorCode.TOPIC_NOT_FOUND, "Topic '" + name + "' does not exist")
                        .with("name", name);
        if (!context.takeSuggestion()) {
            return error;
        }
        return Suggestion.nearest(name, image.topics().keySet())
                .map(nearest -> error.with("suggestion", nearest))
                .orElse(error);
    }

    static RejectedException notFound(UUID id) {
        return new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "No topic has this id.")
                .with("topic_id", id.toString());
    }
}
