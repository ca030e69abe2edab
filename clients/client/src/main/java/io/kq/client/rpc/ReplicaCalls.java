package io.kq.client.rpc;

import io.kq.client.admin.HoldDescription;
import io.kq.client.admin.ProducerDescription;
import io.kq.client.admin.ReplicaDescription;
import io.kq.client.admin.TierDescription;
import io.kq.protocol.TopicPartition;
import io.kq.v1.DescribeHoldsRequest;
import io.kq.v1.DescribeTiersRequest;
import io.kq.v1.ListProducersRequest;
import io.kq.v1.ListProducersResponse;
import io.kq.v1.ListReplicasRequest;
import io.kq.v1.ListReplicasResponse;
import io.kq.v1.LocalTier;
import io.kq.v1.PartitionHold;
import io.kq.v1.PartitionProducer;
import io.kq.v1.PartitionTier;
import io.kq.v1.ReplicaServiceGrpc;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
                                .map(one ->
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

    /** See {@code KqAdmin.describeTiers}. */
    public CompletableFuture<List<TierDescription>> tiers(String topic) {
        return Pages.all(
                token ->
                        calls.call(
                                ReplicaServiceGrpc.getDescribeTiersMethod(),
                                DescribeTiersRequest.newBuilder()
                                        .setTopic(topic)
                                        .setFirstPartition(
                                                token.isEmpty() ? 0 : Integer.parseInt(token))
                                        .setPartitionCount(Pages.SIZE)
                                        .build()),
                page ->
                        page.getNextPartition() == 0
                                ? ""
                                : Integer.toString(page.getNextPartition()),
                page -> page.getPartitionsList().stream().map(one -> tier(topic, one)));
    }

    /** See {@code KqAdmin.describeHolds}. */
    public CompletableFuture<List<HoldDescription>> holds(String topic) {
        return Pages.all(
                token ->
                        calls.callNewer(
                                ReplicaServiceGrpc.getDescribeHoldsMethod(),
                                DescribeHoldsRequest.newBuilder()
                                        .setTopic(topic)
                                        .setFirstPartition(
                                                token.isEmpty() ? 0 : Integer.parseInt(token))
                                        .setPartitionCount(Pages.SIZE)
                                        .build()),
                page ->
                        page.getNextPartition() == 0
                                ? ""
                                : Integer.toString(page.getNextPartition()),
                page -> page.getHoldsList().stream().map(one -> hold(topic, one)));
    }

    private static HoldDescription hold(String topic, PartitionHold one) {
        return new HoldDescription(
                new TopicPartition(topic, one.getPartition()),
                one.getKind(),
                one.getName(),
                one.hasOffset() ? OptionalLong.of(one.getOffset()) : OptionalLong.empty(),
                one.getCompaction(),
                one.getBytes(),
                one.getRelease(),
                one.getConsequence());
    }

    private static TierDescription tier(String topic, PartitionTier one) {
        return new TierDescription(
                new TopicPartition(topic, one.getPartition()),
                one.getRemoteEndOffset(),
                one.getRemoteBytes(),
                one.hasLocal() ? Optional.of(local(one.getLocal())) : Optional.empty());
    }

    private static TierDescription.Local local(LocalTier local) {
        return new TierDescription.Local(
                local.getStartOffset(),
                local.getSizeBytes(),
                local.getLagRecords(),
                local.getLagBytes(),
                Duration.ofMillis(local.getLagMs()),
                Optional.of(local.getUploadError()).filter(error -> !error.isEmpty()));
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
