package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.kafka.shaded.common.message.EndTxnRequestData;
import io.kq.kafka.shaded.common.message.EndTxnResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.RejectedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** EndTxn: commits or aborts. */
final class EndTxnHandler implements ApiHandler<EndTxnRequestData> {

    private static final int FIRST_VERSION_WITH_PRODUCER_FENCED = 2;
    private static final int FIRST_VERSION_WITH_EPOCH_BUMP = 5;

    private final TransactionWrites transactions;

    EndTxnHandler(TransactionWrites transactions) {
        this.transactions = transactions;
    }

    @Override
    public ServedApi<EndTxnRequestData> api() {
        return ServedApi.of(
                ApiKeys.END_TXN, EndTxnRequestData.class, 0, 5, ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<EndTxnRequestData> request) {
        EndTxnRequestData body = request.body();
        ProducerEpoch sender = new ProducerEpoch(body.producerId(), body.producerEpoch());
        boolean bumpsEpoch = request.version() >= FIRST_VERSION_WITH_EPOCH_BUMP;
        TransactionalProducer producer =
                new TransactionalProducer(body.transactionalId(), sender, bumpsEpoch);
        CompletableFuture<ProducerEpoch> ended =
                transactions.end(request.context(), producer, body.committed());
        if (body.committed() && bumpsEpoch) {
            EarlyCommits early = request.connection().state(EarlyCommits.class, EarlyCommits::new);
            ended = ended.exceptionallyCompose(failure -> early.fail(sender, failure));
        }
        return ended.thenApply(next ->
                Reply.of(
                        new EndTxnResponseData()
                                .setProducerId(next.id())
                                .setProducerEpoch(next.epoch())));
    }

    @Override
    public Reply rejected(KafkaRequest<EndTxnRequestData> request, RejectedException rejection) {
        return ProducerErrors.reply(request, rejection, FIRST_VERSION_WITH_PRODUCER_FENCED);
    }
}
