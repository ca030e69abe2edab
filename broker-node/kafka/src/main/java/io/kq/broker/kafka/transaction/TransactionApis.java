package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.transaction.TransactionRequests;
import io.kq.broker.request.transaction.TransactionWrites;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Creates the handlers of the transaction APIs. */
public final class TransactionApis {

    private TransactionApis() {}

    /**
     * One handler for each API.
     *
     * @param idempotentIds authorizes a producer without a transactional id, and gives it a
     *     producer id
     */
    public static List<ApiHandler<?>> handlers(
            TransactionRequests transactions,
            Function<RequestContext, CompletableFuture<Long>> idempotentIds) {
        TransactionWrites writes = transactions.writes();
        return List.of(
                new InitProducerIdHandler(writes, idempotentIds),
                new AddPartitionsToTxnHandler(writes),
                new AddOffsetsToTxnHandler(writes),
                new TxnOffsetCommitHandler(writes),
                new EndTxnHandler(writes),
                new DescribeTransactionsHandler(transactions.admin()),
                new ListTransactionsHandler(transactions.admin()));
    }
}
