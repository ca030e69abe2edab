package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.security.AuthorizedOperations;
import io.kq.broker.request.Resource;
import io.kq.broker.request.admin.Outcome;
import io.kq.broker.request.admin.TopicCatalog;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopicCollection;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** DescribeTopicPartitions: topics sorted by name, in pages (KIP-966). */
final class DescribeTopicPartitionsHandler
        implements ApiHandler<DescribeTopicPartitionsRequestData> {

    /** The most partitions in one page. A topic with an error counts as one. */
    static final int PAGE_PARTITIONS_MAX = 2000;

    private final MetadataSource metadata;
    private final TopicCatalog catalog;

    DescribeTopicPartitionsHandler(MetadataSource metadata, TopicCatalog catalog) {
        this.catalog = catalog;
        this.metadata = metadata;
    }

    @Override
    public ServedApi<DescribeTopicPartitionsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                DescribeTopicPartitionsRequestData.class,
                0,
                0,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeTopicPartitionsRequestData> request) {
        List<String> named = request.body().topics().stream().map(TopicRequest::name).toList();
        return catalog.createMissing(request.context(), named, false)
                .thenCompose(errors -> describe(request));
    }

    private CompletionStage<Reply> describe(
            KafkaRequest<DescribeTopicPartitionsRequestData> request) {
        MetadataImage image = metadata.image();
        Set<Integer> reachable =
                new ListenerView(image, request.connection().listenerName()).reachable();
        DescribeTopicPartitionsRequestData.Cursor cursor =
                Objects.requireNonNullElseGet(
                        request.body().cursor(), DescribeTopicPartitionsRequestData.Cursor::new);
        Collection<String> names = names(request, cursor, image);
        int tableSize = AdminRequests.tableSize(names.size());
        DescribeTopicPartitionsResponseData response =
                new DescribeTopicPartitionsResponseData()
                        .setTopics(new DescribeTopicPartitionsResponseTopicCollection(tableSize));
        int remaining =
                Math.max(1, Math.min(PAGE_PARTITIONS_MAX, request.body().responsePartitionLimit()));
        for (String name : names) {
            int start = name.equals(cursor.topicName()) ? cursor.partitionIndex() : 0;
            if (remaining == 0) {
                return Reply.of(response.setNextCursor(cursor(name, start))).now();
            }
            Outcome<TopicImage> found = TopicCatalog.find(request.context(), name, image);
            DescribeTopicPartitionsResponseTopic result =
                    new DescribeTopicPartitionsResponseTopic()
                            .setName(name)
                            .setErrorCode(AdminRequests.code(found));
            response.topics().add(result);
            if (found.error().isPresent()) {
                remaining--;
                continue;
            }
            TopicImage topic = found.value();
            result.setTopicId(AdminRequests.uuid(topic.id()))
                    .setIsInternal(topic.internal())
                    .setTopicAuthorizedOperations(
                            AuthorizedOperations.of(request.context(), Resource.topic(name)));
            for (int index = start; index < topic.partitions().size(); index++, remaining--) {
                if (remaining == 0) {
                    return Reply.of(response.setNextCursor(cursor(name, index))).now();
                }
                result.partitions()
                        .add(
                                describe(topic.partitions().get(index), reachable)
                                        .setPartitionIndex(index));
            }
        }
        return Reply.of(response).now();
    }

    /** The topics from the cursor on. */
    private static Collection<String> names(
            KafkaRequest<DescribeTopicPartitionsRequestData> request,
            DescribeTopicPartitionsRequestData.Cursor cursor,
            MetadataImage image) {
        if (cursor.partitionIndex() < 0) {
            throw AdminRequests.invalid("The cursor's partition is negative.");
        }
        if (request.body().topics().isEmpty()) {
            return TopicCatalog.visible(
                            request.context(),
                            image.topics().tailMap(cursor.topicName(), true).values())
                    .limit(PAGE_PARTITIONS_MAX + 2L)
                    .map(TopicImage::name)
                    .toList();
        }
        NavigableSet<String> names =
                request.body().topics().stream()
                        .map(TopicRequest::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (request.body().cursor() != null && !names.contains(cursor.topicName())) {
            throw AdminRequests.invalid("The cursor's topic is not among the requested topics.");
        }
        return names.tailSet(cursor.topicName(), true);
    }

    private static DescribeTopicPartitionsResponseData.Cursor cursor(String topic, int partition) {
        return new DescribeTopicPartitionsResponseData.Cursor()
                .setTopicName(topic)
                .setPartitionIndex(partition);
    }

    private static DescribeTopicPartitionsResponsePartition describe(
            PartitionImage partition, Set<Integer> reachable) {
        return new DescribeTopicPartitionsResponsePartition()
                .setLeaderId(ListenerView.leader(partition, reachable))
                .setLeaderEpoch(partition.leaderEpoch())
                .setReplicaNodes(partition.replicas())
                .setIsrNodes(partition.isr())
                .setEligibleLeaderReplicas(partition.elr())
                .setLastKnownElr(List.of())
                .setOfflineReplicas(ListenerView.offlineReplicas(partition, reachable));
    }
}
