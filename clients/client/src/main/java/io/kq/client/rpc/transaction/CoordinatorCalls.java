package io.kq.client.rpc.transaction;

import io.kq.client.batch.ProducerIdentity;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.rpc.group.GroupMapping;
import io.kq.client.transaction.CoordinatorLink;
import io.kq.protocol.TopicPartition;
import io.kq.v1.EndTransactionRequest;
import io.kq.v1.InitTransactionsRequest;
import io.kq.v1.SendTransactionOffsetsRequest;
import io.kq.v1.TransactionOutcome;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionalProducer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The requests of one transactional producer. Any thread; futures complete on the loop. */
public final class CoordinatorCalls implements CoordinatorLink {

    private final UnaryCalls calls;
    private final String transactionalId;
    private final Duration timeout;

    public CoordinatorCalls(UnaryCalls calls, String transactionalId, Duration timeout) {
        this.calls = calls;
        this.transactionalId = transactionalId;
        this.timeout = timeout;
    }

    @Override
    public CompletableFuture<ProducerIdentity> init() {
        InitTransactionsRequest request =
                InitTransactionsRequest.newBuilder()
                        .setTransactionalId(transactionalId)
                        .setTimeoutMs(Math.toIntExact(timeout.toMillis()))
                        .build();
        return calls.callNewer(TransactionServiceGrpc.getInitTransactionsMethod(), request)
                .thenApply(response -> identity(response.getProducer()));
    }

    @Override
    public CompletableFuture<Void> sendOffsets(
            ProducerIdentity producer,
            GroupMetadata consumer,
            Map<TopicPartition, GroupOffset> offsets) {
        SendTransactionOffsetsRequest.Builder request =
                SendTransactionOffsetsRequest.newBuilder()
                        .setProducer(toProto(producer))
                        .setGroup(consumer.groupId())
                        .setMemberId(consumer.memberId())
                        .setMemberEpoch(consumer.memberEpoch());
        offsets.forEach(
                (partition, offset) -> request.addOffsets(GroupMapping.toProto(partition, offset)));
        return calls.call(TransactionServiceGrpc.getSendTransactionOffsetsMethod(), request.build())
                .thenAccept(response -> {});
    }

    @Override
    public CompletableFuture<ProducerIdentity> end(ProducerIdentity producer, boolean commit) {
        EndTransactionRequest request =
                EndTransactionRequest.newBuilder()
                        .setProducer(toProto(producer))
                        .setOutcome(
                                commit
                                        ? TransactionOutcome.TRANSACTION_OUTCOME_COMMIT
                                        : TransactionOutcome.TRANSACTION_OUTCOME_ABORT)
                        .build();
        return calls.call(TransactionServiceGrpc.getEndTransactionMethod(), request)
                .thenApply(response -> identity(response.getProducer()));
    }

    private TransactionalProducer toProto(ProducerIdentity producer) {
        return TransactionalProducer.newBuilder()
                .setTransactionalId(transactionalId)
                .setProducerId(producer.producerId())
                .setProducerEpoch(producer.epoch())
                .build();
    }

    private static ProducerIdentity identity(TransactionalProducer producer) {
        return new ProducerIdentity(producer.getProducerId(), (short) producer.getProducerEpoch());
    }
}
