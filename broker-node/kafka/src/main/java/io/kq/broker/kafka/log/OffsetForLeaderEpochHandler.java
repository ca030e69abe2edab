package io.kq.broker.kafka.log;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.OffsetLookups;
import io.kq.broker.request.log.PartitionRef;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** OffsetForLeaderEpoch, by which consumers detect truncation after a leader change (KIP-320). */
final class OffsetForLeaderEpochHandler implements ApiHandler<OffsetForLeaderEpochRequestData> {

    private final LogOperations operations;

    OffsetForLeaderEpochHandler(LogOperations operations) {
        this.operations = operations;
    }

    @Override
    public ServedApi<OffsetForLeaderEpochRequestData> api() {
        return ServedApi.of(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                OffsetForLeaderEpochRequestData.class,
                2,
                4,
                ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<OffsetForLeaderEpochRequestData> request) {
        OffsetLookups lookups = operations.offsets(request.context());
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        List<CompletableFuture<?>> fills = new ArrayList<>();
        for (OffsetForLeaderTopic topic : request.body().topics()) {
            OffsetForLeaderTopicResult results =
                    new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(results);
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                EpochEndOffset result = new EpochEndOffset().setPartition(partition.partition());
                results.partitions().add(result);
                PartitionRef ref = PartitionRef.byName(topic.topic(), partition.partition());
                fills.add(
                        Partitions.fill(
                                lookups.endOfEpoch(
                                        ref,
                                        partition.currentLeaderEpoch(),
                                        partition.leaderEpoch()),
                                end ->
                                        result.setLeaderEpoch(end.leaderEpoch())
                                                .setEndOffset(end.endOffset()),
                                rejection ->
                                        result.setErrorCode(
                                                Partitions.error(ref, rejection).code())));
            }
        }
        CompletableFuture<Reply> reply = Partitions.replyWhenFilled(request, response, fills);
        lookups.start(reply::isDone);
        return reply;
    }
}
