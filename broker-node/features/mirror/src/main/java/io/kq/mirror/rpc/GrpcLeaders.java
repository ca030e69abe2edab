package io.kq.mirror.rpc;

import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.CompareCopiesRequest;
import io.kq.internal.v1.DescribeCopiesRequest;
import io.kq.internal.v1.MirrorLeaderServiceGrpc;
import io.kq.mirror.sync.Leaders;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.rpc.MirrorCodec;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Asks the leaders over their node ports. */
public record GrpcLeaders(NodeChannels channels) implements Leaders {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    @Override
    public CompletableFuture<List<MirrorPartition>> describe(
            int nodeId, List<String> topics, long metadataIndex) {
        DescribeCopiesRequest request =
                DescribeCopiesRequest.newBuilder()
                        .addAllTopics(topics)
                        .setMetadataIndex(metadataIndex)
                        .build();
        return UnaryCall.askNode(
                        channels,
                        nodeId,
                        MirrorLeaderServiceGrpc.getDescribeCopiesMethod(),
                        request,
                        TIMEOUT)
                .thenApply(response ->
                        response.getPartitionsList().stream().map(MirrorCodec::fromProto).toList());
    }

    @Override
    public CompletableFuture<MirrorTask> compare(
            int nodeId, UUID taskId, String mirror, List<MirrorPartition> partitions) {
        CompareCopiesRequest request =
                CompareCopiesRequest.newBuilder()
                        .setTaskId(taskId.toString())
                        .setMirror(mirror)
                        .addAllPartitions(partitions.stream().map(MirrorCodec::toProto).toList())
                        .build();
        return UnaryCall.askNode(
                        channels,
                        nodeId,
                        MirrorLeaderServiceGrpc.getCompareCopiesMethod(),
                        request,
                        TIMEOUT.multipliedBy(2))
                .thenApply(response -> MirrorCodec.fromProto(response.getTask()));
    }
}
