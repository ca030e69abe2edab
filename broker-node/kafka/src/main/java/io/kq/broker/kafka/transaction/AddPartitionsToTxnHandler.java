package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnResponseData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** AddPartitionsToTxn, for the explicit path. Later versions are for Kafka's brokers only. */
final class AddPartitionsToTxnHandler implements ApiHandler<AddPartitionsToTxnRequestData> {

    private static final int FIRST_VERSION_WITH_PRODUCER_FENCED = 2;

    private final TransactionWrites transactions;

    AddPartitionsToTxnHandler(TransactionWrites transactions) {
        this.transactions = transactions;
    }

    @Override
    public ServedApi<AddPartitionsToTxnRequestData> api() {
        return ServedApi.of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                AddPartitionsToTxnRequestData.class,
                0,
                3,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<AddPartitionsToTxnRequestData> request) {
        AddPartitionsToTxnRequestData body = request.body();

        List<NamedPartition> partitions = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : body.v3AndBelowTopics()) {
            topic.partitions()
                    .forEach(index -> partitions.add(new NamedPartition(topic.name(), index)));
        }
        TransactionalProducer producer =
                new TransactionalProducer(
                        body.v3AndBelowTransactionalId(),
                        new ProducerEpoch(
                                body.v3AndBelowProducerId(), body.v3AndBelowProducerEpoch()),
                        false);
        return transactions
                .addPartitions(request.context(), producer, partitions)
                .thenApply(rejected ->
                        Reply.of(
                                response(
                                        body,
                                        rejected,
                                        rejected.isEmpty()
                                                ? Errors.NONE
                                                : Errors.OPERATION_NOT_ATTEMPTED)));
    }

    private static AddPartitionsToTxnResponseData response(
            AddPartitionsToTxnRequestData request,
            Map<NamedPartition, RejectedException> rejected,
            Errors otherwise) {
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
            AddPartitionsToTxnTopicResult result =
                    new AddPartitionsToTxnTopicResult().setName(topic.name());
            // The result is a hash table, in which repeated keys take quadratic time.
            for (int index : new LinkedHashSet<>(topic.partitions())) {
                RejectedException rejection = rejected.get(new NamedPartition(topic.name(), index));
                Errors error =
                        rejection == null ? otherwise : ErrorMapping.COORDINATOR.of(rejection);
                result.resultsByPartition()
                        .add(
                                new AddPartitionsToTxnPartitionResult()
                                        .setPartitionIndex(index)
                                        .setPartitionErrorCode(error.code()));
            }
            response.resultsByTopicV3AndBelow().add(result);
        }
        return response;
    }

    @Override
    public Reply rejected(
            KafkaRequest<AddPartitionsToTxnRequestData> request, RejectedException rejection) {
        Errors error =
                ProducerErrors.of(
                        rejection, request.version() >= FIRST_VERSION_WITH_PRODUCER_FENCED);
        return Reply.of(response(request.body(), Map.of(), error));
    }
}
