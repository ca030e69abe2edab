package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.NamedPartition;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetDeleteResponseData;
import io.kq.kafka.shaded.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import io.kq.kafka.shaded.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** OffsetDelete: removes a group's offsets of topics that it does not subscribe to (KIP-496). */
final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequestData> {

    private final GroupOffsets offsets;

    OffsetDeleteHandler(GroupOffsets offsets) {
        this.offsets = offsets;
    }

    @Override
    public ServedApi<OffsetDeleteRequestData> api() {
        return ServedApi.of(
                ApiKeys.OFFSET_DELETE,
                OffsetDeleteRequestData.class,
                0,
                0,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<OffsetDeleteRequestData> request) {
        List<NamedPartition> named = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.body().topics()) {
            topic.partitions()
                    .forEach(one ->
                            named.add(new NamedPartition(topic.name(), one.partitionIndex())));
        }
        return offsets.deleteEach(request.context(), request.body().groupId(), named)
                .thenApply(outcome -> Reply.of(response(named, outcome)));
    }

    private static OffsetDeleteResponseData response(
            List<NamedPartition> named, GroupOffsets.Outcome outcome) {
        OffsetDeleteResponseData response = new OffsetDeleteResponseData();
        for (Map.Entry<String, List<Integer>> topic : Fields.byTopic(named).entrySet()) {
            OffsetDeleteResponseTopic result =
                    new OffsetDeleteResponseTopic().setName(topic.getKey());
            for (int index : new LinkedHashSet<>(topic.getValue())) {
                Errors error =
                        error(outcome.rejected().get(new NamedPartition(topic.getKey(), index)));
                result.partitions()
                        .add(
                                new OffsetDeleteResponsePartition()
                                        .setPartitionIndex(index)
                                        .setErrorCode(error.code()));
            }
            response.topics().add(result);
        }
        return response;
    }

    private static Errors error(@Nullable RejectedException rejection) {
        if (rejection == null) {
            return Errors.NONE;
        }
        return rejection.code() == ErrorCode.GROUP_NOT_EMPTY
                ? Errors.GROUP_SUBSCRIBED_TO_TOPIC
                : GroupErrors.of(rejection);
    }

    @Override
    public Reply rejected(
            KafkaRequest<OffsetDeleteRequestData> request, RejectedException rejection) {
        return GroupErrors.reply(request, rejection);
    }
}
