package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.group.Fields;
import io.kq.broker.kafka.group.Items;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.kafka.shaded.common.message.DescribeTransactionsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTransactionsResponseData;
import io.kq.kafka.shaded.common.message.DescribeTransactionsResponseData.TopicData;
import io.kq.kafka.shaded.common.message.DescribeTransactionsResponseData.TransactionState;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.transaction.TransactionStatus;
import java.util.concurrent.CompletionStage;

/**
 * DescribeTransactions. Groups are not shown: Kafka lists them as partitions of its offsets topic.
 */
final class DescribeTransactionsHandler implements ApiHandler<DescribeTransactionsRequestData> {

    private final TransactionAdmin admin;

    DescribeTransactionsHandler(TransactionAdmin admin) {
        this.admin = admin;
    }

    @Override
    public ServedApi<DescribeTransactionsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_TRANSACTIONS,
                DescribeTransactionsRequestData.class,
                0,
                0,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeTransactionsRequestData> request) {
        DescribeTransactionsRequestData body = request.body();

        return Items.each(
                        body.transactionalIds().stream().distinct().toList(),
                        id ->
                                admin.describe(request.context(), id)
                                        .thenApply(DescribeTransactionsHandler::state),
                        (id, rejection) ->
                                new TransactionState()
                                        .setTransactionalId(id)
                                        .setErrorCode(
                                                ErrorMapping.COORDINATOR.of(rejection).code()))
                .thenApply(states ->
                        Reply.of(
                                new DescribeTransactionsResponseData()
                                        .setTransactionStates(states)));
    }

    private static TransactionState state(TransactionAdmin.Described described) {
        TransactionStatus status = described.status();
        TransactionState state =
                new TransactionState()
                        .setTransactionalId(described.id())
                        .setTransactionState(StateNames.of(status.state()))
                        .setTransactionTimeoutMs(status.timeoutMillis())
                        .setTransactionStartTimeMs(status.startedAtMillis())
                        .setProducerId(status.producer().id())
                        .setProducerEpoch(status.producer().epoch());
        Fields.byTopic(described.partitions())
                .forEach((topic, partitions) ->
                        state.topics()
                                .add(new TopicData().setTopic(topic).setPartitions(partitions)));
        return state;
    }
}
