package io.kq.broker.kafka.group;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.group.GroupOffsets;
import io.kq.broker.request.group.GroupPartitions;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import io.kq.kafka.shaded.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.group.GroupError;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** OffsetFetch. A partition without a committed offset has offset -1 and no error. */
final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequestData> {

    private static final int FIRST_BATCHED_VERSION = 8;
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 10;

    private final GroupOffsets offsets;
    private final GroupPartitions partitions;

    OffsetFetchHandler(GroupOffsets offsets, GroupPartitions partitions) {
        this.offsets = offsets;
        this.partitions = partitions;
    }

    /** A topic of the request; it has no name if its id is unknown. */
    private record Topic(OffsetFetchRequestTopics sent, Optional<String> name) {}

    @Override
    public ServedApi<OffsetFetchRequestData> api() {
        return ServedApi.of(
                ApiKeys.OFFSET_FETCH,
                OffsetFetchRequestData.class,
                1,
                10,
                ErrorMapping.COORDINATOR);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<OffsetFetchRequestData> request) {
        OffsetFetchRequestData body = request.body();
        boolean batched = request.version() >= FIRST_BATCHED_VERSION;
        return Items.eachCharged(
                        batched ? distinct(body.groups()) : List.of(SingleGroupFetch.request(body)),
                        group -> fetch(request, group),
                        OffsetFetchHandler::heapBytes,
                        (group, rejection) -> failed(group, GroupErrors.of(rejection)))
                .thenApply(groups ->
                        Reply.of(
                                batched
                                        ? new OffsetFetchResponseData().setGroups(groups)
                                        : SingleGroupFetch.response(
                                                body, groups.get(0), request.version())));
    }

    /** Each repetition of a group could cost all its offsets. */
    private static List<OffsetFetchRequestGroup> distinct(List<OffsetFetchRequestGroup> groups) {
        Set<String> seen = new HashSet<>();
        return groups.stream().filter(group -> seen.add(group.groupId())).toList();
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetch(
            KafkaRequest<OffsetFetchRequestData> request, OffsetFetchRequestGroup group) {
        Optional<List<Topic>> topics =
                Optional.ofNullable(group.topics())
                        .map(all -> all.stream().map(sent -> topic(sent, request)).toList());
        GroupOffsets.Requester requester =
                new GroupOffsets.Requester(
                        Fields.groupOfOffsets(group.groupId()),
                        Fields.member(group.memberId(), ""),
                        group.memberEpoch());
        return offsets.fetchEach(
                        request.context(),
                        requester,
                        topics.map(OffsetFetchHandler::wanted),
                        request.body().requireStable())
                .thenApply(outcome -> {
                    if (outcome.error() != GroupError.NONE) {
                        return failed(group, GroupErrors.of(outcome.error()));
                    }
                    return new OffsetFetchResponseGroup()
                            .setGroupId(group.groupId())
                            .setTopics(
                                    topics.map(named -> requested(named, outcome))
                                            .orElseGet(() -> all(outcome)));
                });
    }

    private Topic topic(OffsetFetchRequestTopics sent, KafkaRequest<?> request) {
        return new Topic(
                sent,
                request.version() < FIRST_VERSION_WITH_TOPIC_IDS
                        ? Optional.of(sent.name())
                        : partitions.topicName(Fields.fromKafka(sent.topicId())));
    }

    private static Set<NamedPartition> wanted(List<Topic> topics) {
        Set<NamedPartition> wanted = new HashSet<>();
        for (Topic topic : topics) {
            for (int index : topic.sent().partitionIndexes()) {
                topic.name().ifPresent(name -> wanted.add(new NamedPartition(name, index)));
            }
        }
        return wanted;
    }

    /** Every requested partition once, in the order of the request. */
    private static List<OffsetFetchResponseTopics> requested(
            List<Topic> topics, GroupOffsets.Outcome outcome) {
        Map<NamedPartition, PartitionOffset> committed = new HashMap<>();
        outcome.offsets().forEach(offset -> committed.put(offset.partition(), offset));
        // Each repetition of a partition could cost 4 KiB of commit metadata.
        Set<NamedPartition> answered = new HashSet<>();
        List<OffsetFetchResponseTopics> results = new ArrayList<>();
        for (Topic topic : topics) {
            OffsetFetchResponseTopics result =
                    new OffsetFetchResponseTopics()
                            .setName(topic.sent().name())
                            .setTopicId(topic.sent().topicId());
            for (int index : topic.sent().partitionIndexes()) {
                NamedPartition partition = new NamedPartition(topic.name().orElse(""), index);
                if (topic.name().isEmpty()) {
                    result.partitions().add(none(index, Errors.UNKNOWN_TOPIC_ID));
                } else if (answered.add(partition)) {
                    result.partitions().add(result(partition, committed, outcome));
                }
            }
            results.add(result);
        }
        return results;
    }

    private static OffsetFetchResponsePartitions result(
            NamedPartition partition,
            Map<NamedPartition, PartitionOffset> committed,
            GroupOffsets.Outcome outcome) {
        RejectedException denial = outcome.rejected().get(partition);
        if (denial != null) {
            return none(partition.partition(), GroupErrors.of(denial));
        }
        PartitionOffset offset = committed.get(partition);
        return offset == null ? none(partition.partition(), Errors.NONE) : found(offset);
    }

    private List<OffsetFetchResponseTopics> all(GroupOffsets.Outcome outcome) {
        Map<String, OffsetFetchResponseTopics> byTopic = new LinkedHashMap<>();
        for (PartitionOffset offset : outcome.offsets()) {
            partitionsOf(byTopic, offset.partition().topic(), offset.topicId().orElseThrow())
                    .add(found(offset));
        }
        for (NamedPartition unstable : new TreeSet<>(outcome.rejected().keySet())) {
            partitions
                    .topicId(unstable.topic())
                    .map(id -> partitionsOf(byTopic, unstable.topic(), id))
                    .ifPresent(results -> results.add(result(unstable, Map.of(), outcome)));
        }
        return List.copyOf(byTopic.values());
    }

    private static List<OffsetFetchResponsePartitions> partitionsOf(
            Map<String, OffsetFetchResponseTopics> byTopic, String topic, UUID id) {
        return byTopic.computeIfAbsent(
                        topic,
                        name ->
                                new OffsetFetchResponseTopics()
                                        .setName(name)
                                        .setTopicId(Fields.toKafka(id)))
                .partitions();
    }

    private static OffsetFetchResponsePartitions found(PartitionOffset offset) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(offset.partition().partition())
                .setCommittedOffset(offset.offset())
                .setCommittedLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata());
    }

    private static OffsetFetchResponsePartitions none(int index, Errors error) {
        return new OffsetFetchResponsePartitions()
                .setPartitionIndex(index)
                .setCommittedOffset(PartitionOffset.UNKNOWN)
                .setErrorCode(error.code());
    }

    private static OffsetFetchResponseGroup failed(OffsetFetchRequestGroup group, Errors error) {
        return new OffsetFetchResponseGroup()
                .setGroupId(group.groupId())
                .setErrorCode(error.code());
    }

    /** The metadata counts because the encoded response copies it. */
    private static long heapBytes(OffsetFetchResponseGroup group) {
        return group.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(one -> (long) Items.ELEMENT_BYTES + one.metadata().length())
                .sum();
    }
}
