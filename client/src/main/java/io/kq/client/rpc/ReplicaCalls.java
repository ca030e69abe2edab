package io.kq.client.rpc;

import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.protocol.TopicPartition;
import io.kq.v1.ListProducersRequest;
import io.kq.v1.ListProducersResponse;
import io.kq.v1.ListReplicasRequest;
import io.kq.v1.ListReplicasResponse;
import io.kq.v1.PartitionProducer;
import io.kq.v1.ReplicaServiceGrpc;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** What brokers store. Any thread; futures complete on the loop. */
public final class ReplicaCalls {

    private final UnaryCalls calls;

    public ReplicaCalls(UnaryCalls calls) {
        this.calls = calls;
    }

    /** See {@code KqAdmin.listReplicas}. */
    public CompletableFuture<List<ReplicaDescription>> replicas(
            int brokerId, Collection<String> topics) {
        ListReplicasRequest request =
                ListReplicasRequest.newBuilder()
                        .setBrokerId(brokerId)
                        .addAllTopics(topics)
                        .setPageSize(Pages.SIZE)
                        .build();
        return Pages.all(
                token ->
                        calls.call(
                                ReplicaServiceGrpc.getListReplicasMethod(),
                                request.toBuilder().setPageToken(token).build()),
                ListReplicasResponse::getNextPageToken,
                page ->
                        page.getReplicasList().stream()
                                .map(
                                        one ->
                                                new ReplicaDescription(
                                                        brokerId,
                                                        new TopicPartition(
                                                                one.getTopic(), one.getPartition()),
                                                        one.getDirectory(),
                                                        one.getSizeBytes())));
    }

    /** See {@code KqAdmin.listProducers}. */
    public CompletableFuture<List<ProducerDescription>> producers(TopicPartition partition) {
        ListProducersRequest request =
                ListProducersRequest.newBuilder()
                        .setTopic(partition.topic())
                        .setPartition(partition.partition())
                        .setPageSize(Pages.SIZE)
                        .build();
        return Pages.all(
                token ->
                        calls.call(
                                ReplicaServiceGrpc.getListProducersMethod(),
                                request.toBuilder().setPageToken(token).build()),
                ListProducersResponse::getNextPageToken,
                page -> page.getProducersList().stream().map(one -> producer(partition, one)));
    }

    private static ProducerDescription producer(TopicPartition partition, PartitionProducer one) {
        return new ProducerDescription(
                partition,
                one.getProducerId(),
                one.getProducerEpoch(),
                one.getLastSequence(),
                one.getLastTimestampMs(),
                one.getCoordinatorEpoch(),
                one.hasTransactionStartOffset()
                        ? OptionalLong.of(one.getTransactionStartOffset())
                        : OptionalLong.empty());
    }
}
