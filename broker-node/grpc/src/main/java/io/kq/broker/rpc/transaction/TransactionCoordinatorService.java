package io.kq.broker.rpc.transaction;

import io.grpc.stub.StreamObserver;
import io.kq.broker.access.Caller;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.transaction.TransactionRouter;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.MultiplexedMethod;
import io.kq.internal.v1.AddPendingOffsetsRequest;
import io.kq.internal.v1.AddPendingOffsetsResponse;
import io.kq.internal.v1.CutCommitsRequest;
import io.kq.internal.v1.CutCommitsResponse;
import io.kq.internal.v1.DecideTransactionRequest;
import io.kq.internal.v1.DecideTransactionResponse;
import io.kq.internal.v1.ReadTransactionRequest;
import io.kq.internal.v1.ReadTransactionResponse;
import io.kq.internal.v1.ScanTransactionsRequest;
import io.kq.internal.v1.ScanTransactionsResponse;
import io.kq.internal.v1.TransactionCoordinatorServiceGrpc;
import io.kq.internal.v1.TransactionCoordinatorServiceGrpc.TransactionCoordinatorServiceImplBase;
import io.kq.internal.v1.WriteGroupMarkerRequest;
import io.kq.internal.v1.WriteGroupMarkerResponse;
import io.kq.metadata.codec.TransactionCodec;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.acl.Principal;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** This node's transaction coordinators, for other nodes. A call is never forwarded again. */
public final class TransactionCoordinatorService extends TransactionCoordinatorServiceImplBase {

    private final TransactionRouter router;
    private final RequestContext context;

    public TransactionCoordinatorService(TransactionRouter router, Clock clock) {
        this.router = router;
        Caller node = new Caller(Principal.ANONYMOUS, "node", "", "", "");
        this.context =
                RequestContext.trusted(
                        new RequestOrigin(
                                node,
                                RequestOrigin.Protocol.INTERNAL,
                                "",
                                "transaction",
                                this,
                                true,
                                ""),
                        clock);
    }

    @Override
    public void decideTransaction(
            DecideTransactionRequest request, StreamObserver<DecideTransactionResponse> observer) {
        Answers.unary(observer, () -> decide(request), response -> response);
    }

    public MultiplexedMethod<?, ?> multiplexed() {
        return new MultiplexedMethod<>(
                TransactionCoordinatorServiceGrpc.getDecideTransactionMethod(), this::decide);
    }

    private CompletableFuture<DecideTransactionResponse> decide(DecideTransactionRequest request) {
        return route(request)
                .thenApply(status ->
                        DecideTransactionResponse.newBuilder()
                                .setStatus(TransactionCodec.encode(status))
                                .build());
    }

    private CompletableFuture<TransactionStatus> route(DecideTransactionRequest proto) {
        String id = proto.getTransactionalId();
        TransactionRequest request = CoordinatorCodec.decode(proto);
        return request instanceof TransactionRequest.Add add && proto.getAdd().getAcceptsStale()
                ? router.enlistForPeer(context, id, add)
                : router.submit(context, id, request);
    }

    @Override
    public void readTransaction(
            ReadTransactionRequest request, StreamObserver<ReadTransactionResponse> observer) {
        Answers.unary(
                observer,
                () -> router.describe(context, request.getTransactionalId()),
                found -> {
                    ReadTransactionResponse.Builder response = ReadTransactionResponse.newBuilder();
                    found.ifPresent(transaction ->
                            response.setTransaction(CoordinatorCodec.encode(transaction)));
                    return response.build();
                });
    }

    @Override
    public void scanTransactions(
            ScanTransactionsRequest request, StreamObserver<ScanTransactionsResponse> observer) {
        Answers.unary(
                observer,
                () -> router.list(context, request.getShard(), request.getAfterId()),
                page ->
                        ScanTransactionsResponse.newBuilder()
                                .addAllTransactions(
                                        page.stream().map(CoordinatorCodec::encode).toList())
                                .build());
    }

    @Override
    public void addPendingOffsets(
            AddPendingOffsetsRequest request, StreamObserver<AddPendingOffsetsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        router.commitOffsets(
                                context,
                                CoordinatorCodec.decode(request),
                                (short) request.getProducerEpoch(),
                                request.getVerifyOnly()),
                error ->
                        AddPendingOffsetsResponse.newBuilder().setGroupError(error.name()).build());
    }

    @Override
    public void writeGroupMarker(
            WriteGroupMarkerRequest request, StreamObserver<WriteGroupMarkerResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        router.writeMarker(
                                context, request.getGroupId(), CoordinatorCodec.decode(request)),
                written -> WriteGroupMarkerResponse.getDefaultInstance());
    }

    @Override
    public void cutCommits(CutCommitsRequest request, StreamObserver<CutCommitsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        router.cut(
                                context,
                                request.getShard(),
                                new CutStep(
                                        CutStep.Phase.valueOf(request.getPhase()),
                                        request.getCutId(),
                                        Duration.ofMillis(request.getHoldMaxMs()))),
                groups -> CutCommitsResponse.newBuilder().addAllGroupIds(groups).build());
    }
}
