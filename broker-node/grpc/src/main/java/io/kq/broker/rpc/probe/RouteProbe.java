package io.kq.broker.rpc.probe;

import com.google.protobuf.ByteString;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.Acks;
import io.kq.v1.CommitOffsetsRequest;
import io.kq.v1.DeleteGroupRequest;
import io.kq.v1.EndTransactionRequest;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.GroupOffset;
import io.kq.v1.GroupServiceGrpc;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.IsolationLevel;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.ProbeStep;
import io.kq.v1.ProduceBatch;
import io.kq.v1.ProduceOnceRequest;
import io.kq.v1.ProduceResult;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.Topic;
import io.kq.v1.TransactionOutcome;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionalProducer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps through one broker and one shard. Each starts when the one before it has succeeded. */
final class RouteProbe {

    /** A transaction that a failed probe leaves open ends soon. */
    private static final int TRANSACTION_TIMEOUT_MILLIS = 20_000;

    private final ProbeCalls calls;
    private final Topic topic;
    private final ProbePlan.Route route;
    private final IntSupplier coordinator;
    private final List<ProbeStep> steps = new CopyOnWriteArrayList<>();

    /**
     * @param coordinator the node that gets the requests for the shard
     */
    RouteProbe(ProbeCalls calls, Topic topic, ProbePlan.Route route, IntSupplier coordinator) {
        this.calls = calls;
        this.topic = topic;
        this.route = route;
        this.coordinator = coordinator;
    }

    CompletableFuture<List<ProbeStep>> run() {
        return step("write", ProbeCalls.NONE, () -> write(batchOf("plain")))
                .thenCompose(done -> step("read", ProbeCalls.NONE, () -> read(0, "plain")))
                .thenCompose(done -> step("commit", route.shard(), this::commit))
                .thenCompose(done -> step("transaction", route.shard(), this::transaction))
                .thenCompose(done -> step("delete_group", route.shard(), this::deleteGroup))
                .thenApply(done -> steps);
    }

    private CompletableFuture<Void> step(
            String name, int shard, Supplier<CompletableFuture<?>> action) {
        return steps.stream().allMatch(earlier -> earlier.getError().isEmpty())
                ? calls.step(name, route.brokerId(), shard, action).thenAccept(steps::add)
                : CompletableFuture.completedFuture(null);
    }

    private ProduceBatch.Builder batchOf(String value) {
        ProduceBatch.Builder batch =
                ProduceBatch.newBuilder()
                        .setTopic(topic.getName())
                        .setTopicId(topic.getTopicId())
                        .setPartition(route.partition())
                        .setAcks(Acks.ACKS_ALL);
        batch.getPlainBuilder().addRecordsBuilder().setValue(ByteString.copyFromUtf8(value));
        return batch;
    }

    /** Returns the record's offset. */
    private CompletableFuture<Long> write(ProduceBatch.Builder batch) {
        return calls.ask(
                route::brokerId,
                LogServiceGrpc.getProduceOnceMethod(),
                ProduceOnceRequest.newBuilder().addBatches(batch).build(),
                response -> {
                    ProduceResult result = response.getResults(0);
                    if (result.hasError()) {
                        throw RejectionCodec.fromProto(result.getError());
                    }
                    return result.getBaseOffset();
                });
    }

    private CompletableFuture<?> read(long offset, String value) {
        FetchOnceRequest.Builder request = FetchOnceRequest.newBuilder();
        request.addSubscriptionsBuilder()
                .setTopic(topic.getName())
                .setTopicId(topic.getTopicId())
                .setPartition(route.partition())
                .setOffset(offset)
                .setIsolation(IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED)
                .setForbidStale(true);
        return calls.ask(
                route::brokerId,
                LogServiceGrpc.getFetchOnceMethod(),
                request.build(),
                response ->
                        response.getDataList().stream()
                                .flatMap(RouteProbe::values)
                                .filter(value::equals)
                                .findAny()
                                .orElseThrow(() -> missing("record")));
    }

    private static Stream<String> values(FetchData data) {
        if (data.hasError()) {
            throw RejectionCodec.fromProto(data.getError());
        }
        return data.getPlain().getRecordsList().stream()
                .map(record -> record.getValue().toStringUtf8());
    }

    private static RejectedException missing(String what) {
        return new RejectedException(
                ErrorCode.NOT_READY, "The acknowledged " + what + " was not returned.");
    }

    private GroupOffset offset(long offset) {
        return GroupOffset.newBuilder()
                .setTopic(topic.getName())
                .setPartition(route.partition())
                .setOffset(offset)
                .build();
    }

    private CompletableFuture<?> commit() {
        CommitOffsetsRequest request =
                CommitOffsetsRequest.newBuilder()
                        .setGroup(route.key())
                        .addOffsets(offset(1))
                        .build();
        return calls.ask(coordinator, GroupServiceGrpc.getCommitOffsetsMethod(), request)
                .thenCompose(done -> expectCommitted(1));
    }

    private CompletableFuture<?> expectCommitted(long offset) {
        FetchOffsetsRequest request =
                FetchOffsetsRequest.newBuilder().setGroup(route.key()).build();
        return calls.ask(
                coordinator,
                GroupServiceGrpc.getFetchOffsetsMethod(),
                request,
                response ->
                        response.getOffsetsList().stream()
                                .filter(stored -> stored.getOffset() == offset)
                                .findAny()
                                .orElseThrow(() -> missing("offset")));
    }

    private CompletableFuture<?> transaction() {
        InitTransactionsRequest request =
                InitTransactionsRequest.newBuilder()
                        .setTransactionalId(route.key())
                        .setTimeoutMs(TRANSACTION_TIMEOUT_MILLIS)
                        .build();
        return calls.ask(coordinator, TransactionServiceGrpc.getInitTransactionsMethod(), request)
                .thenCompose(response -> writeAndCommit(response.getProducer()));
    }

    private CompletableFuture<?> writeAndCommit(TransactionalProducer producer) {
        ProduceBatch.Builder batch = batchOf("transactional").setTransactionalId(route.key());
        batch.getPlainBuilder()
                .setProducerId(producer.getProducerId())
                .setProducerEpoch(producer.getProducerEpoch());
        return write(batch)
                .thenCompose(offset ->
                        sendOffset(producer, offset + 1)
                                .thenCompose(done -> end(producer))
                                .thenCompose(done -> read(offset, "transactional"))
                                .thenCompose(done -> expectCommitted(offset + 1)));
    }

    private CompletableFuture<?> sendOffset(TransactionalProducer producer, long offset) {
        return calls.ask(
                coordinator,
                TransactionServiceGrpc.getSendTransactionOffsetsMethod(),
                SendTransactionOffsetsRequest.newBuilder()
                        .setProducer(producer)
                        .setGroup(route.key())
                        .addOffsets(offset(offset))
                        .build());
    }

    private CompletableFuture<?> end(TransactionalProducer producer) {
        return calls.ask(
                coordinator,
                TransactionServiceGrpc.getEndTransactionMethod(),
                EndTransactionRequest.newBuilder()
                        .setProducer(producer)
                        .setOutcome(TransactionOutcome.TRANSACTION_OUTCOME_COMMIT)
                        .build());
    }

    private CompletableFuture<?> deleteGroup() {
        return calls.ask(
                coordinator,
                GroupServiceGrpc.getDeleteGroupMethod(),
                DeleteGroupRequest.newBuilder().setGroup(route.key()).build());
    }
}
