package io.kq.broker.rpc.log;

import io.grpc.Channel;
import io.kq.broker.request.log.RemoteMarkers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.MarkerServiceGrpc;
import io.kq.internal.v1.WriteMarkerRequest;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.rpc.TopicIds;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends markers to the {@link MarkerService} of other nodes. Any thread; never blocks. */
public final class GrpcRemoteMarkers implements RemoteMarkers {
    private final NodeChannels channels;

    public GrpcRemoteMarkers(NodeChannels channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<Void> write(
            int nodeId, TopicIdPartition partition, TransactionMarker marker, Duration timeout) {
        Channel channel = channels.toNode(nodeId).orElse(null);
        if (channel == null) {
            return CompletableFuture.failedFuture(
                    new RejectedException(
                            ErrorCode.UNREACHABLE, "node " + nodeId + " is unreachable"));
        }
        WriteMarkerRequest request =
                WriteMarkerRequest.newBuilder()
                        .setTopicId(TopicIds.toBytes(partition.topicId()))
                        .setPartition(partition.partition())
                        .setProducerId(marker.producerId())
                        .setProducerEpoch(marker.producerEpoch())
                        .setCommit(marker.commit())
                        .setCoordinatorEpoch(marker.coordinatorEpoch())
                        .build();
        return UnaryCall.ask(channel, MarkerServiceGrpc.getWriteMarkerMethod(), request, timeout)
                .thenAccept(response -> {});
    }
}
