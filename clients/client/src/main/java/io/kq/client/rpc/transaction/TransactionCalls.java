package io.kq.client.rpc.transaction;

import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.TransactionDescription;
import io.kq.client.admin.TransactionFilter;
import io.kq.client.admin.TransactionListing;
import io.kq.client.rpc.Pages;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.group.GroupMapping;
import io.kq.v1.AbortTransactionRequest;
import io.kq.v1.DescribeTransactionRequest;
import io.kq.v1.ListTransactionsRequest;
import io.kq.v1.ListTransactionsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionState;
import io.kq.v1.TransactionSummary;
import io.kq.v1.WriteAbortMarkerRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The transaction calls of {@code KqAdmin}. Any thread; futures complete on the loop. */
public final class TransactionCalls {

    private final UnaryCalls calls;

    public TransactionCalls(UnaryCalls calls) {
        this.calls = calls;
    }

    /** See {@code KqAdmin.listTransactions}. */
    public CompletableFuture<List<TransactionListing>> list(TransactionFilter filter) {
        ListTransactionsRequest request =
                ListTransactionsRequest.newBuilder()
                        .setPageSize(Pages.SIZE)
                        .addAllStates(
                                filter.states().stream().map(TransactionCalls::toProto).toList())
                        .addAllProducerIds(filter.producerIds())
                        .setTransactionalIdPattern(filter.idPattern())
                        .build();
        return Pages.all(
                token ->
                        calls.callNewer(
                                TransactionServiceGrpc.getListTransactionsMethod(),
                                request.toBuilder().setPageToken(token).build()),
                ListTransactionsResponse::getNextPageToken,
                page -> page.getTransactionsList().stream().map(TransactionCalls::listing));
    }

    /** See {@code KqAdmin.describeTransaction}. */
    public CompletableFuture<TransactionDescription> describe(String id) {
        DescribeTransactionRequest request =
                DescribeTransactionRequest.newBuilder().setTransactionalId(id).build();
        return calls.callNewer(TransactionServiceGrpc.getDescribeTransactionMethod(), request)
                .thenApply(found ->
                        new TransactionDescription(
                                listing(found.getSummary()),
                                found.getPartitionsList().stream()
                                        .map(GroupMapping::partition)
                                        .toList(),
                                found.getGroupsList()));
    }

    /** See {@code KqAdmin.abortTransaction}. */
    public CompletableFuture<Void> abort(String id) {
        AbortTransactionRequest request =
                AbortTransactionRequest.newBuilder().setTransactionalId(id).build();
        return calls.callNewer(TransactionServiceGrpc.getAbortTransactionMethod(), request)
                .thenAccept(response -> {});
    }

    /** See {@code KqAdmin.abortHangingTransaction}. */
    public CompletableFuture<Void> abortHanging(ProducerDescription producer) {
        WriteAbortMarkerRequest request =
                WriteAbortMarkerRequest.newBuilder()
                        .setTopic(producer.partition().topic())
                        .setPartition(producer.partition().partition())
                        .setProducerId(producer.producerId())
                        .setProducerEpoch(producer.producerEpoch())
                        .setCoordinatorEpoch(producer.coordinatorEpoch())
                        .build();
        return calls.callNewer(LogServiceGrpc.getWriteAbortMarkerMethod(), request)
                .thenAccept(response -> {});
    }

    private static TransactionListing listing(TransactionSummary summary) {
        long startedMillis = summary.getStartedAtMs();
        return new TransactionListing(
                summary.getTransactionalId(),
                Arrays.stream(TransactionListing.State.values())
                        .filter(state -> toProto(state) == summary.getState())
                        .findFirst()
                        .orElse(TransactionListing.State.UNKNOWN),
                summary.getProducerId(),
                summary.getProducerEpoch(),
                Duration.ofMillis(summary.getTimeoutMs()),
                startedMillis < 0
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(startedMillis)),
                summary.getCoordinatorId());
    }

    private static TransactionState toProto(TransactionListing.State state) {
        return switch (state) {
            case EMPTY -> TransactionState.TRANSACTION_STATE_EMPTY;
            case ONGOING -> TransactionState.TRANSACTION_STATE_ONGOING;
            case PREPARE_COMMIT -> TransactionState.TRANSACTION_STATE_PREPARE_COMMIT;
            case PREPARE_ABORT -> TransactionState.TRANSACTION_STATE_PREPARE_ABORT;
            case COMPLETE_COMMIT -> TransactionState.TRANSACTION_STATE_COMPLETE_COMMIT;
            case COMPLETE_ABORT -> TransactionState.TRANSACTION_STATE_COMPLETE_ABORT;
            case UNKNOWN -> TransactionState.TRANSACTION_STATE_UNSPECIFIED;
        };
    }
}
