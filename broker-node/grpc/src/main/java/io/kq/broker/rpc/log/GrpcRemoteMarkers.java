package io.kq.broker.rpc.log;

import io.kq.broker.request.log.RemoteMarkers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.FindCommitsRequest;
import io.kq.internal.v1.FindCommitsResponse;
import io.kq.internal.v1.MarkerServiceGrpc;
import io.kq.internal.v1.WriteMarkerRequest;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.rpc.TopicIds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Sends markers to the {@link MarkerService} of other nodes. Any thread; never blocks. */
public final class GrpcRemoteMarkers implements RemoteMarkers {
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

    private final NodeChannels channels;

    public GrpcRemoteMarkers(NodeChannels channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<Void> write(
            int nodeId,
            TopicIdPartition partition,
            TransactionMarker marker,
            boolean epochBumped,
            Duration timeout) {
        WriteMarkerRequest request =
                WriteMarkerRequest.newBuilder()
                        .setTopicId(TopicIds.toBytes(partition.topicId()))
                        .setPartition(partition.partition())
                        .setProducerId(marker.producerId())
                        .setProducerEpoch(marker.producerEpoch())
                        .setCommit(marker.commit())
                        .setCoordinatorEpoch(marker.coordinatorEpoch())
                        .setEpochBumped(epochBumped)
                        .build();
        return channels.askMultiplexed(
                        nodeId, MarkerServiceGrpc.getWriteMarkerMethod(), request, timeout)
                .orElseGet(() -> UnaryCall.unknownAddress(nodeId))
                .thenAccept(response -> {});
    }

    /** Calls {@link io.kq.broker.request.log.LastCommits#find} on another node. */
    public CompletableFuture<Set<TransactionMarker>> findCommits(
            int nodeId, List<TopicIdPartition> partitions, Set<Long> producerIds) {
        FindCommitsRequest.Builder request =
                FindCommitsRequest.newBuilder().addAllProducerIds(producerIds);
        for (TopicIdPartition partition : partitions) {
            request.addPartitionsBuilder()
                    .setTopicId(TopicIds.toBytes(partition.topicId()))
                    .setPartition(partition.partition());
        }
        return UnaryCall.askNode(
                        channels,
                        nodeId,
                        MarkerServiceGrpc.getFindCommitsMethod(),
                        request.build(),
                        SEARCH_TIMEOUT)
                .thenApply(response ->
                        response.getCommitsList().stream()
                                .map(GrpcRemoteMarkers::marker)
                                .collect(Collectors.toSet()));
    }

    private static TransactionMarker marker(FindCommitsResponse.Commit commit) {
        return new TransactionMarker(
                commit.getProducerId(),
                ProducerCalls.epoch(commit.getProducerEpoch()),
                true,
                commit.getCoordinatorEpoch());
    }
}
