package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.RejectedException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** DeleteShareGroupOffsets: makes a group without members forget topics. */
record DeleteShareGroupOffsetsHandler(ShareGroupOffsets offsets, GroupPartitions partitions)
        implements ApiHandler<DeleteShareGroupOffsetsRequestData> {
    @Override
    public ServedApi<DeleteShareGroupOffsetsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                DeleteShareGroupOffsetsRequestData.class,
                0,
                0,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DeleteShareGroupOffsetsRequestData> request) {
        Set<String> topics = new TreeSet<>();
        request.body().topics().forEach(topic -> topics.add(topic.topicName()));
        return offsets.deleteEach(request.context(), request.body().groupId(), topics)
                .thenApply(rejected ->
                        topics.stream().map(topic -> result(topic, rejected.get(topic))).toList())
                .thenApply(results ->
                        Reply.of(new DeleteShareGroupOffsetsResponseData().setResponses(results)));
    }

    private DeleteShareGroupOffsetsResponseTopic result(
            String topic, @Nullable RejectedException error) {
        DeleteShareGroupOffsetsResponseTopic result =
                new DeleteShareGroupOffsetsResponseTopic().setTopicName(topic);
        if (error != null) {
            return result.setErrorCode(GroupErrors.of(error).code())
                    .setErrorMessage(error.getMessage());
        }
        return result.setTopicId(
                partitions.topicId(topic).map(Fields::toKafka).orElse(Uuid.ZERO_UUID));
    }

    @Override
    public Reply rejected(
            KafkaRequest<DeleteShareGroupOffsetsRequestData> request, RejectedException rejection) {
        return Reply.of(
                new DeleteShareGroupOffsetsResponseData()
                        .setErrorCode(GroupErrors.of(rejection).code())
                        .setErrorMessage(rejection.getMessage()));
    }
}
