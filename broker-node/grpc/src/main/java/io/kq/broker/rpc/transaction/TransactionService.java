package io.kq.broker.rpc.transaction;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.broker.request.transaction.TransactionRequests;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.group.GroupCodec;
import io.kq.v1.AbortTransactionRequest;
import io.kq.v1.AbortTransactionResponse;
import io.kq.v1.DescribeTransactionRequest;
import io.kq.v1.DescribeTransactionResponse;
import io.kq.v1.EndTransactionRequest;
import io.kq.v1.EndTransactionResponse;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.InitTransactionsResponse;
import io.kq.v1.ListTransactionsRequest;
import io.kq.v1.ListTransactionsResponse;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.SendTransactionOffsetsResponse;
import io.kq.v1.TransactionServiceGrpc.TransactionServiceImplBase;
import java.util.List;
import java.util.Optional;

/** {@code kq.v1.TransactionService}. The request layer forwards to the coordinators. Any thread. */
public final class TransactionService extends TransactionServiceImplBase {

    private static final int TIMEOUT_MILLIS_DEFAULT = 60_000;

    private final TransactionWrites writes;
    private final TransactionAdmin admin;

    public TransactionService(TransactionRequests requests) {
        this.writes = requests.writes();
        this.admin = requests.admin();
    }

    private static RequestContext context() {
        return Access.current().context();
    }

    @Override
    public void initTransactions(
            InitTransactionsRequest request, StreamObserver<InitTransactionsResponse> observer) {
        String id = request.getTransactionalId();
        int timeoutMillis =
                request.getTimeoutMs() == 0 ? TIMEOUT_MILLIS_DEFAULT : request.getTimeoutMs();
        Answers.unary(
                observer,
                () -> writes.init(context(), id, timeoutMillis, Optional.empty()),
                first ->
                        InitTransactionsResponse.newBuilder()
                                .setProducer(TransactionMessages.producer(id, first))
                                .build());
    }

    @Override
    public void sendTransactionOffsets(
            SendTransactionOffsetsRequest request,
            StreamObserver<SendTransactionOffsetsResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        writes.commitOwnedOffsets(
                                context(),
                                TransactionMessages.producer(request.getProducer()),
                                TransactionMessages.consumer(request),
                                GroupCodec.offsetsFromProto(request.getOffsetsList())),
                done -> SendTransactionOffsetsResponse.getDefaultInstance());
    }

    @Override
    public void endTransaction(
            EndTransactionRequest request, StreamObserver<EndTransactionResponse> observer) {
        String id = request.getProducer().getTransactionalId();
        Answers.unary(
                observer,
                () ->
                        writes.end(
                                context(),
                                TransactionMessages.producer(request.getProducer()),
                                TransactionMessages.commits(request.getOutcome())),
                next ->
                        EndTransactionResponse.newBuilder()
                                .setProducer(TransactionMessages.producer(id, next))
                                .build());
    }

    @Override
    public void listTransactions(
            ListTransactionsRequest request, StreamObserver<ListTransactionsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        String afterId = PageToken.parse(request.getPageToken());
        Answers.unary(
                observer,
                () -> admin.list(context(), TransactionMessages.filter(request), afterId, size + 1),
                found -> page(found, size));
    }

    private ListTransactionsResponse page(List<TransactionAdmin.Listed> found, int size) {
        ListTransactionsResponse.Builder page = ListTransactionsResponse.newBuilder();
        for (TransactionAdmin.Listed one : found.subList(0, Math.min(size, found.size()))) {
            page.addTransactions(
                    TransactionMessages.summary(
                            one.id(), one.status(), admin.coordinatorOf(one.id())));
        }
        if (found.size() > size) {
            page.setNextPageToken(PageToken.after(found.get(size - 1).id()));
        }
        return page.build();
    }

    @Override
    public void describeTransaction(
            DescribeTransactionRequest request,
            StreamObserver<DescribeTransactionResponse> observer) {
        String id = request.getTransactionalId();
        Answers.unary(
                observer,
                () -> admin.describe(context(), id),
                found ->
                        DescribeTransactionResponse.newBuilder()
                                .setSummary(
                                        TransactionMessages.summary(
                                                id, found.status(), admin.coordinatorOf(id)))
                                .addAllPartitions(GroupCodec.partitionsToProto(found.partitions()))
                                .addAllGroups(found.groups())
                                .build());
    }

    @Override
    public void abortTransaction(
            AbortTransactionRequest request, StreamObserver<AbortTransactionResponse> observer) {
        Answers.unary(
                observer,
                () -> admin.abort(context(), request.getTransactionalId()),
                status -> AbortTransactionResponse.getDefaultInstance());
    }
}
