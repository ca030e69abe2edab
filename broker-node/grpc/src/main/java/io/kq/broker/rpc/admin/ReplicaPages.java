package io.kq.broker.rpc.admin;

import io.kq.broker.request.admin.LocalReplicas.LogDirectory;
import io.kq.broker.request.log.ActiveProducer;
import io.kq.broker.rpc.PageToken;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicPartition;
import io.kq.v1.ListProducersRequest;
import io.kq.v1.ListProducersResponse;
import io.kq.v1.ListReplicasRequest;
import io.kq.v1.ListReplicasResponse;
import io.kq.v1.PartitionProducer;
import io.kq.v1.StoredReplica;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Cuts the responses of {@link ReplicaService} into pages. Pure. */
final class ReplicaPages {

    private ReplicaPages() {}

    static ListReplicasResponse replicas(
            ListReplicasRequest request, List<LogDirectory> directories, MetadataImage image) {
        int size = PageToken.size(request.getPageSize());
        Set<String> topics = SortedCopy.setOf(request.getTopicsList());
        NavigableMap<TopicPartition, StoredReplica> found = new TreeMap<>();
        for (LogDirectory directory : directories) {
            directory
                    .replicaBytesByName(image)
                    .forEach((partition, bytes) -> {
                        if (topics.isEmpty() || topics.contains(partition.topic())) {
                            found.put(partition, replica(partition, directory, bytes));
                        }
                    });
        }
        String after = PageToken.parse(request.getPageToken());
        Map<TopicPartition, StoredReplica> rest =
                after.isEmpty() ? found : found.tailMap(partition(after), false);
        List<StoredReplica> page = rest.values().stream().limit(size).toList();
        ListReplicasResponse.Builder response =
                ListReplicasResponse.newBuilder().addAllReplicas(page);
        if (rest.size() > size) {
            StoredReplica last = page.get(size - 1);
            response.setNextPageToken(PageToken.after(last.getPartition() + ":" + last.getTopic()));
        }
        return response.build();
    }

    static ListProducersResponse producers(
            ListProducersRequest request, List<ActiveProducer> byId) {
        int size = PageToken.size(request.getPageSize());
        String token = PageToken.parse(request.getPageToken());
        long after = token.isEmpty() ? -1 : number(token);
        List<PartitionProducer> rest =
                byId.stream()
                        .filter(producer -> producer.id() > after)
                        .limit(size + 1L)
                        .map(ReplicaPages::producer)
                        .toList();
        ListProducersResponse.Builder response =
                ListProducersResponse.newBuilder()
                        .addAllProducers(rest.subList(0, Math.min(size, rest.size())));
        if (rest.size() > size) {
            response.setNextPageToken(
                    PageToken.after(Long.toString(rest.get(size - 1).getProducerId())));
        }
        return response.build();
    }

    private static StoredReplica replica(
            TopicPartition partition, LogDirectory directory, long bytes) {
        return StoredReplica.newBuilder()
                .setTopic(partition.topic())
                .setPartition(partition.partition())
                .setDirectory(directory.path())
                .setSizeBytes(bytes)
                .build();
    }

    private static PartitionProducer producer(ActiveProducer producer) {
        PartitionProducer.Builder described =
                PartitionProducer.newBuilder()
                        .setProducerId(producer.id())
                        .setProducerEpoch(producer.epoch())
                        .setLastSequence(producer.lastSequence())
                        .setLastTimestampMs(producer.lastTimestampMillis())
                        .setCoordinatorEpoch(producer.coordinatorEpoch());
        if (producer.transactionStartOffset() >= 0) {
            described.setTransactionStartOffset(producer.transactionStartOffset());
        }
        return described.build();
    }

    private static TopicPartition partition(String token) {
        String[] parts = token.split(":", 2);
        long index = number(parts[0]);
        if (parts.length != 2 || parts[1].isEmpty() || index < 0 || index > Integer.MAX_VALUE) {
            throw PageToken.unknown();
        }
        return new TopicPartition(parts[1], (int) index);
    }

    private static long number(String token) {
        try {
            return Long.parseLong(token);
        } catch (NumberFormatException e) {
            throw PageToken.unknown();
        }
    }
}
