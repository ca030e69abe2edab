package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.broker.request.group.ShareOffset;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsResponseData;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import io.kq.kafka.shaded.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** DescribeShareGroupOffsets: start offsets and, from version 1, the lag. */
record DescribeShareGroupOffsetsHandler(ShareGroupOffsets offsets)
        implements ApiHandler<DescribeShareGroupOffsetsRequestData> {
    @Override
    public ServedApi<DescribeShareGroupOffsetsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                DescribeShareGroupOffsetsRequestData.class,
                0,
                1,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(
            KafkaRequest<DescribeShareGroupOffsetsRequestData> request) {
        // Each group once, so that repeating an id cannot multiply the size of the response.
        Map<String, DescribeShareGroupOffsetsRequestGroup> byId = new LinkedHashMap<>();
        request.body().groups().forEach(group -> byId.putIfAbsent(group.groupId(), group));
        return Items.eachCharged(
                        List.copyOf(byId.values()),
                        group ->
                                offsets.describeEach(
                                                request.context(), group.groupId(), wanted(group))
                                        .thenApply(found -> described(group.groupId(), found)),
                        DescribeShareGroupOffsetsHandler::heapBytes,
                        (group, why) ->
                                new DescribeShareGroupOffsetsResponseGroup()
                                        .setGroupId(group.groupId())
                                        .setErrorCode(GroupErrors.of(why).code())
                                        .setErrorMessage(why.getMessage()))
                .thenApply(groups ->
                        Reply.of(new DescribeShareGroupOffsetsResponseData().setGroups(groups)));
    }

    private static Optional<Set<NamedPartition>> wanted(
            DescribeShareGroupOffsetsRequestGroup group) {
        if (group.topics() == null) {
            return Optional.empty();
        }
        Set<NamedPartition> wanted = new TreeSet<>();
        for (DescribeShareGroupOffsetsRequestTopic topic : group.topics()) {
            topic.partitions()
                    .forEach(index -> wanted.add(new NamedPartition(topic.topicName(), index)));
        }
        return Optional.of(wanted);
    }

    private static DescribeShareGroupOffsetsResponseGroup described(
            String groupId, List<ShareOffset> found) {
        Map<String, DescribeShareGroupOffsetsResponseTopic> topics = new LinkedHashMap<>();
        for (ShareOffset offset : found) {
            Uuid topicId = offset.topicId().map(Fields::toKafka).orElse(Uuid.ZERO_UUID);
            topics.computeIfAbsent(
                            offset.partition().topic(),
                            name ->
                                    new DescribeShareGroupOffsetsResponseTopic()
                                            .setTopicName(name)
                                            .setTopicId(topicId))
                    .partitions()
                    .add(partition(offset));
        }
        return new DescribeShareGroupOffsetsResponseGroup()
                .setGroupId(groupId)
                .setTopics(List.copyOf(topics.values()));
    }

    private static DescribeShareGroupOffsetsResponsePartition partition(ShareOffset offset) {
        DescribeShareGroupOffsetsResponsePartition result =
                new DescribeShareGroupOffsetsResponsePartition()
                        .setPartitionIndex(offset.partition().partition())
                        .setStartOffset(offset.startOffset())
                        .setLeaderEpoch(offset.leaderEpoch())
                        .setLag(offset.lag());
        offset.error()
                .ifPresent(error ->
                        result.setErrorCode(GroupErrors.of(error).code())
                                .setErrorMessage(error.getMessage()));
        return result;
    }

    private static long heapBytes(DescribeShareGroupOffsetsResponseGroup group) {
        return Items.ELEMENT_BYTES
                * group.topics().stream().mapToLong(topic -> 1L + topic.partitions().size()).sum();
    }
}
