package io.kq.broker.rpc.forward;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.CreatedTopic;
import io.kq.broker.request.admin.CreationSummary;
import io.kq.broker.request.admin.MetadataUpgrade;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.request.admin.QuorumDescription;
import io.kq.broker.request.admin.RemoteController;
import io.kq.broker.rpc.UuidBytes;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.PurgeTopic;
import io.kq.metadata.decision.RestoreTopic;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.rpc.BalanceCodec;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.PurgeTopicResponse;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.UpgradeMetadataRequest;
import io.kq.v1.UpgradeServiceGrpc;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Forwards to the active controller over its node port. Any thread; never blocks. */
public final class GrpcRemoteController implements RemoteController {

    private final Forwarder forwarder;

    public GrpcRemoteController(Forwarder forwarder) {
        this.forwarder = forwarder;
    }

    /** A class of its own, so that a node loads these messages only when it first forwards one. */
    private static final class Codecs {
        static final Map<Class<?>, OperationCodec<?, ?, ?, ?>> BY_TYPE =
                Stream.of(
                                ConfigCodec.OPERATIONS,
                                ClusterOperations.ALL,
                                AccessOperations.ALL,
                                ScramOperations.ALL)
                        .flatMap(List::stream)
                        .collect(
                                Collectors.toUnmodifiableMap(OperationCodec::type, codec -> codec));
    }

    @Override
    @SuppressWarnings("unchecked") // an operation's class determines the type of its reply
    public <R> CompletableFuture<Applied<R>> submit(
            Attempt attempt, UUID requestId, MetadataOperation<R> operation) {
        OperationCodec<?, ?, ?, ?> codec = Codecs.BY_TYPE.get(operation.getClass());
        if (codec == null) {
            throw new IllegalStateException("no codec forwards " + operation.getClass());
        }
        return submit(attempt, requestId, operation, (OperationCodec<?, R, ?, ?>) codec);
    }

    private <O extends MetadataOperation<R>, R, Q, A> CompletableFuture<Applied<R>> submit(
            Attempt attempt,
            UUID requestId,
            MetadataOperation<R> operation,
            OperationCodec<O, R, Q, A> codec) {
        O typed = codec.type().cast(operation);
        return send(attempt, codec.method(), codec.encode().apply(requestId.toString(), typed))
                .thenApply(response -> codec.decode().apply(typed, response));
    }

    @Override
    public CompletableFuture<CreatedTopic> createTopic(
            Attempt attempt, UUID requestId, CreateTopic operation) {
        return send(
                        attempt,
                        TopicServiceGrpc.getCreateTopicMethod(),
                        TopicCodec.toProto(requestId, operation))
                .thenApply(
                        response ->
                                new CreatedTopic(
                                        TopicCodec.fromProto(response.getTopic()),
                                        response.getCreated(),
                                        response.getWarningsList()));
    }

    @Override
    public CompletableFuture<Applied<List<Outcome<CreationSummary>>>> createTopics(
            Attempt attempt, Map<UUID, CreateTopic> byRequestId) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        byRequestId.forEach(
                (id, operation) -> request.addTopics(TopicCodec.toProto(id, operation)));
        return send(attempt, TopicServiceGrpc.getCreateTopicsMethod(), request.build())
                .thenApply(
                        response ->
                                new Applied<>(
                                        response.getResultsList().stream()
                                                .map(TopicCodec::fromProto)
                                                .toList(),
                                        response.getVersion()));
    }

    @Override
    public CompletableFuture<TopicImage> addPartitions(
            Attempt attempt, UUID requestId, AddPartitions operation) {
        return send(
                        attempt,
                        TopicServiceGrpc.getCreatePartitionsMethod(),
                        TopicCodec.toProto(requestId, operation))
                .thenApply(response -> TopicCodec.fromProto(response.getTopic()));
    }

    @Override
    public CompletableFuture<UUID> deleteTopic(
            Attempt attempt, UUID requestId, DeleteTopic operation) {
        return send(
                        attempt,
                        TopicServiceGrpc.getDeleteTopicMethod(),
                        TopicCodec.toProto(requestId, operation))
                .thenApply(response -> UuidBytes.parse(response.getTopicId(), "topic_id"));
    }

    @Override
    public CompletableFuture<UUID> restoreTopic(
            Attempt attempt, UUID requestId, RestoreTopic operation) {
        return send(
                        attempt,
                        TopicServiceGrpc.getRestoreTopicMethod(),
                        TopicCodec.toProto(requestId, operation))
                .thenApply(response -> UuidBytes.parse(response.getTopicId(), "topic_id"));
    }

    @Override
    public CompletableFuture<Integer> purgeTopic(
            Attempt attempt, UUID requestId, PurgeTopic operation) {
        return send(
                        attempt,
                        TopicServiceGrpc.getPurgeTopicMethod(),
                        TopicCodec.toProto(requestId, operation))
                .thenApply(PurgeTopicResponse::getPurgedCount);
    }

    @Override
    public CompletableFuture<TopicImage> describeTopic(Attempt attempt, String name) {
        return send(
                        attempt,
                        TopicServiceGrpc.getGetTopicMethod(),
                        GetTopicRequest.newBuilder().setName(name).build())
                .thenApply(response -> TopicCodec.fromProto(response.getTopic()));
    }

    @Override
    public CompletableFuture<QuorumDescription> describeQuorum(Attempt attempt) {
        return send(
                        attempt,
                        ClusterServiceGrpc.getDescribeQuorumMethod(),
                        DescribeQuorumRequest.getDefaultInstance())
                .thenApply(response -> QuorumCodec.fromProto(response.getQuorum()));
    }

    @Override
    public CompletableFuture<BalanceStatus> describeBalance(Attempt attempt, int movesMax) {
        GetBalanceRequest request = GetBalanceRequest.newBuilder().setMaxMoves(movesMax).build();
        return send(attempt, BalanceServiceGrpc.getGetBalanceMethod(), request)
                .thenApply(BalanceCodec::fromProto);
    }

    @Override
    public CompletableFuture<MetadataUpgrade> upgradeMetadata(
            Attempt attempt, boolean validateOnly) {
        UpgradeMetadataRequest request =
                UpgradeMetadataRequest.newBuilder().setValidateOnly(validateOnly).build();
        return send(attempt, UpgradeServiceGrpc.getUpgradeMetadataMethod(), request)
                .thenApply(QuorumCodec::fromProto);
    }

    private <Q, A> CompletableFuture<A> send(
            Attempt attempt, MethodDescriptor<Q, A> method, Q request) {
        int controllerId = attempt.controllerId();
        return forwarder
                .send(controllerId, method, request, attempt.timeout(), attempt.origin())
                .orElseGet(
                        () ->
                                failedFuture(
                                        new RejectedException(
                                                        ErrorCode.NOT_CONTROLLER,
                                                        "the address of the active controller is"
                                                                + " not known yet")
                                                .with(
                                                        "leader_id",
                                                        Integer.toString(controllerId))));
    }
}
