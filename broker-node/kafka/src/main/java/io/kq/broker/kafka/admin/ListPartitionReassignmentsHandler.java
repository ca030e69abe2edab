package io.kq.broker.kafka.admin;

import io.kq.broker.census.Scans;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.PartitionAdmin;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsResponseData;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import io.kq.kafka.shaded.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.PartitionRef;
import io.kq.protocol.TopicPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** ListPartitionReassignments: those in progress. Unknown partitions are ignored, as in Kafka. */
final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequestData> {

    private final PartitionAdmin partitions;
    private final Scans scans;

    ListPartitionReassignmentsHandler(PartitionAdmin partitions, Scans scans) {
        this.partitions = partitions;
        this.scans = scans;
    }

    @Override
    public ServedApi<ListPartitionReassignmentsRequestData> api() {
        return ServedApi.of(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                ListPartitionReassignmentsRequestData.class,
                0,
                0,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(
            KafkaRequest<ListPartitionReassignmentsRequestData> request) {
        return scans.run(() -> list(request));
    }

    private Reply list(KafkaRequest<ListPartitionReassignmentsRequestData> request) {
        Stream<PartitionRef> ongoing =
                partitions.reassignments(request.context(), Optional.empty(), any -> true);
        Predicate<TopicPartition> wanted =
                PartitionFilter.of(
                        request.body().topics(),
                        topic -> topic.name(),
                        topic -> topic.partitionIndexes());
        Map<String, OngoingTopicReassignment> topics = new LinkedHashMap<>();
        ongoing.forEach(ref -> {
            TopicPartition id = new TopicPartition(ref.topic().name(), ref.index());
            PartitionImage partition = ref.state();
            if (wanted.test(id)) {
                topics.computeIfAbsent(
                                id.topic(), name -> new OngoingTopicReassignment().setName(name))
                        .partitions()
                        .add(
                                new OngoingPartitionReassignment()
                                        .setPartitionIndex(id.partition())
                                        .setReplicas(partition.replicas())
                                        .setAddingReplicas(partition.adding())
                                        .setRemovingReplicas(partition.removing()));
            }
        });
        return Reply.of(
                new ListPartitionReassignmentsResponseData()
                        .setErrorMessage(null)
                        .setTopics(List.copyOf(topics.values())));
    }
}
