package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.kafka.shaded.common.message.AddOffsetsToTxnRequestData;
import io.kq.kafka.shaded.common.message.AddOffsetsToTxnResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletionStage;

/** AddOffsetsToTxn, for the explicit path. */
final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequestData> {

    private static final int FIRST_VERSION_WITH_PRODUCER_FENCED = 2;

    private final TransactionWrites transactions;

    AddOffsetsToTxnHandler(TransactionWrites transactions) {
        this.transactions = transactions;
    }

    @Override
    public ServedApi<AddOffsetsToTxnRequestData> api() {
        return ServedApi.of(
                ApiKeys.ADD_OFFSETS_TO_TXN,
                AddOffsetsToTxnRequestData.class,
                0,
                4,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<AddOffsetsToTxnRequestData> request) {
        AddOffsetsToTxnRequestData body = request.body();

        TransactionalProducer producer =
                new TransactionalProducer(
                        body.transactionalId(),
                        new ProducerEpoch(body.producerId(), body.producerEpoch()),
                        false);
        return transactions
                .addGroup(request.context(), producer, body.groupId())
                .thenApply(added -> Reply.of(new AddOffsetsToTxnResponseData()));
    }

    @Override
    public Reply rejected(
            KafkaRequest<AddOffsetsToTxnRequestData> request, RejectedException rejection) {
        return ProducerErrors.reply(request, rejection, FIRST_VERSION_WITH_PRODUCER_FENCED);
    }
}
