package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Attempts;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.admin.Mutations.Call;
import io.kq.broker.rpc.admin.Mutations.Mutation;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.TopicCreation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicResponse;
import io.kq.v1.CreateTopicResult;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.CreateTopicsResponse;
import io.kq.v1.ReplicaAssignment;
import io.kq.v1.TopicServiceGrpc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Creates topics, one or many by a call. */
final class TopicCreations {

    private static final int TOPICS_MAX = 1000;

    private static final String COLLISION_WARNING =
            "Due to limitations in metric names, topics with a period ('.') or underscore ('_')"
                    + " could collide. To avoid issues it is best to use either, but not both.";

    private final Mutations mutations;

    TopicCreations(Mutations mutations) {
        this.mutations = mutations;
    }

    void serve(CreateTopicRequest request, StreamObserver<CreateTopicResponse> observer) {
        Wish wish = wish(request);
        mutations.serve(
                observer,
                new Mutation<>(
                        wish.id(),
                        wish.request(),
                        operation(request),
                        (creation, image) -> created(request, creation, image),
                        TopicServiceGrpc.getCreateTopicMethod(),
                        answer ->
                                image ->
                                        !answer.getCreated()
                                                || image.topic(answer.getTopic().getName())
                                                        .isPresent()));
    }

    /** Each by itself; the call fails only where none can be created now. */
    void serve(CreateTopicsRequest request, StreamObserver<CreateTopicsResponse> observer) {
        if (request.getTopicsCount() > TOPICS_MAX) {
            throw new RejectedException(
                            ErrorCode.INVALID_ARGUMENT,
                            request.getTopicsCount()
                                    + " topics in one request; the maximum is "
                                    + TOPICS_MAX)
                    .with("field", "topics");
        }
        SortedMap<Integer, CreateTopicResult> denied = new TreeMap<>();
        List<Wish> wishes = new ArrayList<>();
        for (CreateTopicRequest topic : request.getTopicsList()) {
            CreateTopicResult denial = denial(topic.getName());
            if (denial == null) {
                wishes.add(wish(topic));
            } else {
                denied.put(wishes.size() + denied.size(), denial);
            }
        }
        if (wishes.stream().map(Wish::id).distinct().count() < wishes.size()) {
            throw idOfAnother("two topics of one request");
        }
        mutations.serve(
                observer,
                new Call<>(
                        CreateTopicsRequest.newBuilder()
                                .addAllTopics(wishes.stream().map(Wish::request).toList())
                                .build(),
                        voter -> createAll(wishes, voter),
                        TopicServiceGrpc.getCreateTopicsMethod(),
                        Mutations.fromVersion(CreateTopicsResponse::getVersion)),
                answer -> with(denied, answer));
    }

    /** Null: the caller may create it. */
    private static @Nullable CreateTopicResult denial(String name) {
        try {
            Access.current().require(ResourceType.TOPIC, name);
            return null;
        } catch (RejectedException denied) {
            return refused(denied);
        }
    }

    /** Puts what was denied here back into its place. */
    private static CreateTopicsResponse with(
            SortedMap<Integer, CreateTopicResult> denied, CreateTopicsResponse answer) {
        if (denied.isEmpty()) {
            return answer;
        }
        List<CreateTopicResult> results = new ArrayList<>(answer.getResultsList());
        denied.forEach(results::add);
        return answer.toBuilder().clearResults().addAllResults(results).build();
    }

    /** A request that has its id. */
    private record Wish(UUID id, CreateTopicRequest request) {}

    private Wish wish(CreateTopicRequest request) {
        UUID id = mutations.idOf(request.getRequestId());
        return new Wish(
                id,
                request.getRequestId().isEmpty()
                        ? request.toBuilder().setRequestId(id.toString()).build()
                        : request);
    }

    private static RejectedException idOfAnother(String whose) {
        return new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "each change needs its own request_id, but " + whose + " have the same one")
                .with("field", "request_id");
    }

    /** An id that was used before gets the answer of then, which may be that of another topic. */
    private static void requireSame(CreateTopicRequest request, TopicCreation creation) {
        if (!creation.name().equals(request.getName())) {
            throw idOfAnother("topics " + creation.name() + " and " + request.getName());
        }
    }

    private static CompletableFuture<CreateTopicsResponse> createAll(
            List<Wish> wishes, MetadataQuorum voter) {
        Map<UUID, CreateTopic> operations = new LinkedHashMap<>();
        wishes.forEach(wish -> operations.put(wish.id(), operation(wish.request())));
        List<CompletableFuture<TopicCreation>> creations = voter.submitAll(operations);
        List<CompletableFuture<CreateTopicResult>> each = new ArrayList<>();
        for (int i = 0; i < wishes.size(); i++) {
            CreateTopicRequest request = wishes.get(i).request();
            each.add(
                    creations
                            .get(i)
                            .thenApply(creation -> outcome(request, creation))
                            .exceptionally(TopicCreations::refused));
        }
        return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                .thenApply(
                        done ->
                                CreateTopicsResponse.newBuilder()
                                        .addAllResults(
                                                each.stream().map(CompletableFuture::join).toList())
                                        .setVersion(voter.image().index())
                                        .build());
    }

    private static CreateTopicResult outcome(CreateTopicRequest request, TopicCreation creation) {
        requireSame(request, creation);
        return CreateTopicResult.newBuilder()
                .setCreated(creation.created())
                .addAllWarnings(warnings(request, replicationFactor(creation)))
                .build();
    }

    /**
     * What another try may change fails the whole call, which is tried again with the same ids;
     * others of its topics may have been created by then.
     */
    private static CreateTopicResult refused(Throwable failure) {
        RejectedException why =
                Attempts.rejection(failure).orElseThrow(() -> new CompletionException(failure));
        if (why.code().isRetriable()) {
            throw why.indefinite();
        }
        return CreateTopicResult.newBuilder().setError(RejectionCodec.toProto(why)).build();
    }

    private static CreateTopic operation(CreateTopicRequest request) {
        return new CreateTopic(
                request.getName(),
                request.getPartitionCount(),
                request.getReplicationFactor(),
                assignments(request.getAssignmentsList()),
                request.getConfigsMap(),
                request.getValidateOnly(),
                request.getIfNotExists());
    }

    static List<List<Integer>> assignments(List<ReplicaAssignment> proto) {
        return proto.stream().map(a -> List.copyOf(a.getBrokerIdsList())).toList();
    }

    private static CreateTopicResponse created(
            CreateTopicRequest request, TopicCreation creation, MetadataImage image) {
        requireSame(request, creation);
        TopicImage topic =
                image.topic(creation.name())
                        .filter(known -> known.id().equals(creation.topicId()))
                        .orElseGet(() -> imagined(request, creation));
        return CreateTopicResponse.newBuilder()
                .setCreated(creation.created())
                .setTopic(ImageCodec.topic(topic, image))
                .addAllWarnings(warnings(request, topic.replicationFactor()))
                .build();
    }

    private static int replicationFactor(TopicCreation creation) {
        return creation.assignments().stream().mapToInt(List::size).findFirst().orElse(0);
    }

    private static List<String> warnings(CreateTopicRequest request, int replicationFactor) {
        List<String> warnings = new ArrayList<>();
        if (TopicName.canCollide(request.getName())) {
            warnings.add(COLLISION_WARNING);
        }
        warnings.addAll(ConfigEntries.warnings(request.getConfigsMap(), replicationFactor));
        return warnings;
    }

    /** A topic that was only validated, or is already deleted again, as it would be. */
    private static TopicImage imagined(CreateTopicRequest request, TopicCreation creation) {
        return new TopicImage(
                creation.topicId(),
                creation.name(),
                imagined(creation.assignments()),
                request.getConfigsMap(),
                false,
                0);
    }

    static List<PartitionImage> imagined(List<List<Integer>> assignments) {
        return assignments.stream()
                .map(
                        replicas ->
                                new PartitionImage(
                                        replicas,
                                        replicas,
                                        List.of(),
                                        PartitionImage.NO_LEADER,
                                        0,
                                        0))
                .toList();
    }
}
