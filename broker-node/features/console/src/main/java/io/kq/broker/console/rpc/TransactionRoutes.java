package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.v1.AbortTransactionRequest;
import io.kq.v1.DescribeTransactionRequest;
import io.kq.v1.ListTransactionsRequest;
import io.kq.v1.TransactionServiceGrpc;
import io.kq.v1.TransactionState;
import java.util.List;

/** Transactional ids. The id is a parameter, since it may be {@code ..}. */
final class TransactionRoutes {

    private static final List<TransactionState> OPEN =
            List.of(
                    TransactionState.TRANSACTION_STATE_ONGOING,
                    TransactionState.TRANSACTION_STATE_PREPARE_COMMIT,
                    TransactionState.TRANSACTION_STATE_PREPARE_ABORT);

    private TransactionRoutes() {}

    static List<Route> all() {
        return List.of(
                get(
                        "transactions",
                        TransactionServiceGrpc.getListTransactionsMethod(),
                        TransactionRoutes::list),
                get(
                        "transactions/describe",
                        TransactionServiceGrpc.getDescribeTransactionMethod(),
                        TransactionRoutes::describe),
                post(
                        "transactions/abort",
                        TransactionServiceGrpc.getAbortTransactionMethod(),
                        AbortTransactionRequest.getDefaultInstance()));
    }

    private static ListTransactionsRequest list(ApiCall call) {
        return ListTransactionsRequest.newBuilder()
                .addAllStates(call.parameter("open", "").equals("true") ? OPEN : List.of())
                .setTransactionalIdPattern(call.parameter("pattern", ""))
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static DescribeTransactionRequest describe(ApiCall call) {
        return DescribeTransactionRequest.newBuilder()
                .setTransactionalId(call.parameter("id", ""))
                .build();
    }
}
