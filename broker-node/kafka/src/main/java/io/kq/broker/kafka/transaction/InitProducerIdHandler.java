package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.kafka.shaded.common.errors.RetriableException;
import io.kq.kafka.shaded.common.message.InitProducerIdRequestData;
import io.kq.kafka.shaded.common.message.InitProducerIdResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** InitProducerId. A producer without a transactional id gets a new id each time, as in Kafka. */
final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequestData> {

    private static final int FIRST_VERSION_WITH_PRODUCER_FENCED = 4;
    private static final int NONE = -1;

    private final TransactionWrites transactions;
    private final Function<RequestContext, CompletableFuture<Long>> idempotentIds;

    InitProducerIdHandler(
            TransactionWrites transactions,
            Function<RequestContext, CompletableFuture<Long>> idempotentIds) {
        this.transactions = transactions;
        this.idempotentIds = idempotentIds;
    }

    @Override
    public ServedApi<InitProducerIdRequestData> api() {
        return ServedApi.of(
                ApiKeys.INIT_PRODUCER_ID,
                InitProducerIdRequestData.class,
                0,
                5,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<InitProducerIdRequestData> request) {
        InitProducerIdRequestData body = request.body();

        if ((body.producerId() == NONE) != (body.producerEpoch() == NONE)) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the producer id and epoch must both be set or both be -1");
        }
        Optional<ProducerEpoch> current =
                Optional.of(new ProducerEpoch(body.producerId(), body.producerEpoch()))
                        .filter(sent -> sent.id() != NONE);
        CompletableFuture<ProducerEpoch> producer =
                body.transactionalId() == null
                        ? idempotentIds.apply(request.context()).thenApply(ProducerEpoch::first)
                        : transactions.init(
                                request.context(),
                                body.transactionalId(),
                                body.transactionTimeoutMs(),
                                current);
        return producer.thenApply(given ->
                Reply.of(
                        new InitProducerIdResponseData()
                                .setProducerId(given.id())
                                .setProducerEpoch(given.epoch())));
    }

    @Override
    public Reply rejected(
            KafkaRequest<InitProducerIdRequestData> request, RejectedException rejection) {
        return request.body().transactionalId() == null
                ? request.errorReply(idempotentError(rejection), rejection.getMessage())
                : ProducerErrors.reply(request, rejection, FIRST_VERSION_WITH_PRODUCER_FENCED);
    }

    /*
     * Why not COORDINATOR_NOT_AVAILABLE? It makes a producer look for the coordinator of its
     * transactional id, and this one has none.
     */
    private static Errors idempotentError(RejectedException rejection) {
        if (rejection.code() == ErrorCode.PERMISSION_DENIED) {
            return Errors.CLUSTER_AUTHORIZATION_FAILED;
        }
        Errors error = ErrorMapping.COORDINATOR.of(rejection);
        return error.exception() instanceof RetriableException
                ? Errors.COORDINATOR_LOAD_IN_PROGRESS
                : error;
    }
}
