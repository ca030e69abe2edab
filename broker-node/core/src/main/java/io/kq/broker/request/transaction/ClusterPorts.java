package io.kq.broker.request.transaction;

import io.kq.broker.request.log.MarkerWriter;
import io.kq.broker.request.log.ProducerIds;
import io.kq.metadata.completion.TransactionPorts;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import io.kq.runtime.work.PendingWork;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Connects this node's transaction coordinators to the partitions, the groups and the controller.
 */
public record ClusterPorts(
        TransactionRouter router,
        MarkerWriter partitions,
        ProducerIds producerIds,
        PendingWork markers)
        implements TransactionPorts {

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return producerIds.next();
    }

    /** A partition stores the transaction's number in the field of Kafka's coordinator epoch. */
    public static TransactionMarker forPartition(Marker marker) {
        TransactionKey transaction = marker.transaction();
        return new TransactionMarker(
                transaction.producerId(), marker.epoch(), marker.commit(), transaction.number());
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, TopicIdPartition partition) {
        return markers.attempt(
                List.of(marker, partition),
                partitions.write(partition, forPartition(marker), marker.epochBumped()));
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, String groupId) {
        return markers.attempt(List.of(marker, groupId), router.writeMarker(groupId, marker));
    }

    @Override
    public boolean isDeleted(UUID topicId, long metadataIndex) {
        MetadataImage image = router.image();
        return image.index() >= metadataIndex && image.topic(topicId).isEmpty();
    }
}
