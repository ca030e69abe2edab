package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.RecordDeletions.Deletion;
import io.kq.broker.request.log.Routed;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.kq.kafka.shaded.common.message.DeleteRecordsResponseData;
import io.kq.kafka.shaded.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import io.kq.kafka.shaded.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** DeleteRecords. It responds once every replica that may lead has moved its log start offset. */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData> {

    private final LogOperations operations;

    DeleteRecordsHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<DeleteRecordsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DELETE_RECORDS,
                DeleteRecordsRequestData.class,
                0,
                2,
                ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DeleteRecordsRequestData> request) {
        List<Deletion> deletions = new ArrayList<>();
        for (DeleteRecordsTopic topic : request.body().topics()) {
            topic.partitions()
                    .forEach(one ->
                            deletions.add(
                                    new Deletion(
                                            topic.name(), one.partitionIndex(), one.offset())));
        }
        Iterator<Routed<Long>> outcomes =
                operations.deletions().delete(request.context(), deletions).iterator();
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        List<CompletableFuture<?>> fills = new ArrayList<>();
        for (DeleteRecordsTopic topic : request.body().topics()) {
            DeleteRecordsTopicResult results = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(results);
            for (DeleteRecordsPartition partition : topic.partitions()) {
                DeleteRecordsPartitionResult result =
                        new DeleteRecordsPartitionResult()
                                .setPartitionIndex(partition.partitionIndex());
                results.partitions().add(result);
                fills.add(
                        Partitions.fill(
                                outcomes.next().withoutForwarding(),
                                result::setLowWatermark,
                                rejection ->
                                        result.setLowWatermark(-1)
                                                .setErrorCode(error(rejection).code())));
            }
        }
        return Partitions.replyWhenFilled(request, response, fills);
    }

    private static Errors error(RejectedException rejection) {
        return rejection.code() == ErrorCode.FAILED_PRECONDITION
                ? Errors.POLICY_VIOLATION
                : ErrorMapping.PARTITION.of(rejection);
    }
}
