package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** AlterShareGroupOffsets: resets start offsets of a group without members. */
record AlterShareGroupOffsetsHandler(ShareGroupOffsets offsets, GroupPartitions partitions)
        implements ApiHandler<AlterShareGroupOffsetsRequestData> {
    @Override
    public ServedApi<AlterShareGroupOffsetsRequestData> api() {
        return ServedApi.of(
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                AlterShareGroupOffsetsRequestData.class,
                0,
                0,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<AlterShareGroupOffsetsRequestData> request) {
        Map<NamedPartition, Long> wanted = new TreeMap<>();
        for (AlterShareGroupOffsetsRequestTopic topic : request.body().topics()) {
            topic.partitions()
                    .forEach(one ->
                            wanted.put(
                                    new NamedPartition(topic.topicName(), one.partitionIndex()),
                                    one.startOffset()));
        }
        return offsets.resetEach(request.context(), request.body().groupId(), wanted)
                .thenApply(rejected -> Reply.of(response(List.copyOf(wanted.keySet()), rejected)));
    }

    private AlterShareGroupOffsetsResponseData response(
            List<NamedPartition> named, Map<NamedPartition, RejectedException> rejected) {
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        for (Map.Entry<String, List<Integer>> topic : Fields.byTopic(named).entrySet()) {
            AlterShareGroupOffsetsResponseTopic result =
                    new AlterShareGroupOffsetsResponseTopic().setTopicName(topic.getKey());
            for (int index : topic.getValue()) {
                AlterShareGroupOffsetsResponsePartition partition =
                        new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(index);
                RejectedException error = rejected.get(new NamedPartition(topic.getKey(), index));
                if (error == null) {
                    partitions
                            .topicId(topic.getKey())
                            .map(Fields::toKafka)
                            .ifPresent(result::setTopicId);
                } else {
                    partition
                            .setErrorCode(GroupErrors.of(error).code())
                            .setErrorMessage(error.getMessage());
                }
                result.partitions().add(partition);
            }
            response.responses().add(result);
        }
        return response;
    }

    @Override
    public Reply rejected(
            KafkaRequest<AlterShareGroupOffsetsRequestData> request, RejectedException rejection) {
        return Reply.of(
                new AlterShareGroupOffsetsResponseData()
                        .setErrorCode(GroupErrors.of(rejection).code())
                        .setErrorMessage(rejection.getMessage()));
    }
}
