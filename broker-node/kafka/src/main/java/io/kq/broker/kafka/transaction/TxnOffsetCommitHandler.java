package io.kq.broker.kafka.transaction;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.group.Fields;
import io.kq.broker.kafka.group.GroupErrors;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.transaction.TransactionWrites;
import io.kq.broker.request.transaction.TransactionalProducer;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitResponseData;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import io.kq.kafka.shaded.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** TxnOffsetCommit, which a producer sends to the coordinator of the group. */
final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequestData> {

    private static final int FIRST_VERSION_WITH_ABORTABLE = 4;
    private static final int FIRST_VERSION_THAT_ADDS_THE_GROUP = 5;

    private final TransactionWrites transactions;

    TxnOffsetCommitHandler(TransactionWrites transactions) {
        this.transactions = transactions;
    }

    @Override
    public ServedApi<TxnOffsetCommitRequestData> api() {
        return ServedApi.of(
                ApiKeys.TXN_OFFSET_COMMIT,
                TxnOffsetCommitRequestData.class,
                0,
                5,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<TxnOffsetCommitRequestData> request) {
        TxnOffsetCommitRequestData body = request.body();

        TransactionalProducer producer =
                new TransactionalProducer(
                        body.transactionalId(),
                        new ProducerEpoch(body.producerId(), body.producerEpoch()),
                        request.version() >= FIRST_VERSION_THAT_ADDS_THE_GROUP);
        GroupOffsets.Requester consumer =
                new GroupOffsets.Requester(
                        body.groupId(),
                        Fields.member(body.memberId(), body.groupInstanceId()),
                        body.generationIdOrMemberEpoch());
        List<PartitionOffset> offsets = new ArrayList<>();
        for (TxnOffsetCommitRequestTopic topic : body.topics()) {
            topic.partitions().forEach(sent -> offsets.add(offset(topic.name(), sent)));
        }
        return transactions
                .commitOffsets(request.context(), producer, consumer, offsets)
                .thenApply(outcome -> Reply.of(response(body, outcome)));
    }

    private static PartitionOffset offset(String topic, TxnOffsetCommitRequestPartition sent) {
        return new PartitionOffset(
                new NamedPartition(topic, sent.partitionIndex()),
                Optional.empty(),
                sent.committedOffset(),
                sent.committedLeaderEpoch(),
                Fields.orEmpty(sent.committedMetadata()),
                0);
    }

    private static TxnOffsetCommitResponseData response(
            TxnOffsetCommitRequestData request, GroupOffsets.Outcome outcome) {
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            TxnOffsetCommitResponseTopic result =
                    new TxnOffsetCommitResponseTopic().setName(topic.name());
            for (TxnOffsetCommitRequestPartition sent : topic.partitions()) {
                RejectedException rejection =
                        outcome.rejected()
                                .get(new NamedPartition(topic.name(), sent.partitionIndex()));
                Errors error =
                        rejection == null
                                ? GroupErrors.of(outcome.error())
                                : GroupErrors.of(rejection);
                result.partitions()
                        .add(
                                new TxnOffsetCommitResponsePartition()
                                        .setPartitionIndex(sent.partitionIndex())
                                        .setErrorCode(error.code()));
            }
            response.topics().add(result);
        }
        return response;
    }

    @Override
    public Reply rejected(
            KafkaRequest<TxnOffsetCommitRequestData> request, RejectedException rejection) {
        Errors error = GroupErrors.of(rejection);
        if (error == Errors.CONCURRENT_TRANSACTIONS) {
            // Older clients do not expect it from a group coordinator.
            error = Errors.COORDINATOR_LOAD_IN_PROGRESS;
        } else if (error == Errors.INVALID_TXN_STATE
                && request.version() >= FIRST_VERSION_WITH_ABORTABLE) {
            error = Errors.TRANSACTION_ABORTABLE;
        } else if (error == Errors.MESSAGE_TOO_LARGE) {
            error = Errors.INVALID_COMMIT_OFFSET_SIZE;
        }
        return request.errorReply(error, rejection.getMessage());
    }
}
