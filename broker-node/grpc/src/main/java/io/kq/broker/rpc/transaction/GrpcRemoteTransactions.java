package io.kq.broker.rpc.transaction;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.group.RemoteCoordinator.Target;
import io.kq.broker.request.transaction.RemoteTransactions;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.internal.v1.CutCommitsRequest;
import io.kq.internal.v1.DecideTransactionRequest;
import io.kq.internal.v1.ReadTransactionRequest;
import io.kq.internal.v1.ScanTransactionsRequest;
import io.kq.internal.v1.TransactionCoordinatorServiceGrpc;
import io.kq.metadata.codec.TransactionCodec;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.coordinator.TransactionalOffsets;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Calls {@link TransactionCoordinatorService} on another node's port. Any thread. */
public final class GrpcRemoteTransactions implements RemoteTransactions {

    private final Forwarder forwarder;
    private final NodeChannels channels;

    /** Calls on behalf of the node with that id. */
    public GrpcRemoteTransactions(int nodeId, NodeChannels channels) {
        this.forwarder = new Forwarder(nodeId, channels);
        this.channels = channels;
    }

    @Override
    public CompletableFuture<TransactionStatus> submit(
            Target target, String id, TransactionRequest request) {
        return decide(target, CoordinatorCodec.encode(id, request));
    }

    @Override
    public CompletableFuture<TransactionStatus> enlist(
            Target target, String id, TransactionRequest.Add add) {
        DecideTransactionRequest.Builder request = CoordinatorCodec.encode(id, add).toBuilder();
        request.getAddBuilder().setAcceptsStale(true);
        return decide(target, request.build());
    }

    private CompletableFuture<TransactionStatus> decide(
            Target target, DecideTransactionRequest request) {
        var method = TransactionCoordinatorServiceGrpc.getDecideTransactionMethod();
        // A stream would drop the trace headers of a client's request.
        boolean own = target.context().origin().protocol() == RequestOrigin.Protocol.INTERNAL;
        var decided =
                own
                        ? channels.askMultiplexed(
                                        target.nodeId(), method, request, target.timeout())
                                .orElseGet(() -> unknownAddress(target))
                        : send(target, method, request);
        return decided.thenApply(response -> TransactionCodec.decode(response.getStatus()));
    }

    @Override
    public CompletableFuture<Optional<Transaction>> describe(Target target, String id) {
        ReadTransactionRequest request =
                ReadTransactionRequest.newBuilder().setTransactionalId(id).build();
        return send(target, TransactionCoordinatorServiceGrpc.getReadTransactionMethod(), request)
                .thenApply(response ->
                        response.hasTransaction()
                                ? Optional.of(CoordinatorCodec.decode(response.getTransaction()))
                                : Optional.empty());
    }

    @Override
    public CompletableFuture<List<Transaction>> list(Target target, int shard, String afterId) {
        ScanTransactionsRequest request =
                ScanTransactionsRequest.newBuilder().setShard(shard).setAfterId(afterId).build();
        return send(target, TransactionCoordinatorServiceGrpc.getScanTransactionsMethod(), request)
                .thenApply(response ->
                        response.getTransactionsList().stream()
                                .map(CoordinatorCodec::decode)
                                .toList());
    }

    @Override
    public CompletableFuture<GroupError> commitOffsets(
            Target target, TransactionalOffsets offsets, short epoch, boolean verifyOnly) {
        return send(
                        target,
                        TransactionCoordinatorServiceGrpc.getAddPendingOffsetsMethod(),
                        CoordinatorCodec.encode(offsets, epoch, verifyOnly))
                .thenApply(response -> groupError(response.getGroupError()));
    }

    private static GroupError groupError(String name) {
        return KnownValues.find(GroupError.class, name)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.FAILED_PRECONDITION,
                                "The group coordinator rejected the offsets with " + name + "."));
    }

    @Override
    public CompletableFuture<Void> writeMarker(Target target, String groupId, Marker marker) {
        return send(
                        target,
                        TransactionCoordinatorServiceGrpc.getWriteGroupMarkerMethod(),
                        CoordinatorCodec.encode(groupId, marker))
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<Set<String>> cut(Target target, int shard, CutStep step) {
        CutCommitsRequest request =
                CutCommitsRequest.newBuilder()
                        .setShard(shard)
                        .setPhase(step.phase().name())
                        .setCutId(step.cutId())
                        .setHoldMaxMs(step.holdMax().toMillis())
                        .build();
        return send(target, TransactionCoordinatorServiceGrpc.getCutCommitsMethod(), request)
                .thenApply(response -> Set.copyOf(response.getGroupIdsList()));
    }

    private <Q, A> CompletableFuture<A> send(
            Target target, MethodDescriptor<Q, A> method, Q request) {
        return forwarder
                .send(target.nodeId(), method, request, target.timeout(), target.context())
                .orElseGet(() -> unknownAddress(target));
    }

    private static <A> CompletableFuture<A> unknownAddress(Target target) {
        return failedFuture(
                new RejectedException(
                        ErrorCode.NOT_COORDINATOR,
                        "the address of node " + target.nodeId() + " is unknown"));
    }
}
