package io.kq.broker.rpc.node;

import io.grpc.Channel;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.BirthServiceGrpc;
import io.kq.internal.v1.IdentifyRequest;
import io.kq.internal.v1.ProbeNodeRequest;
import io.kq.internal.v1.ProbeNodeResponse;
import io.kq.internal.v1.ReachabilityServiceGrpc;
import io.kq.metadata.controller.PeerProbe;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Probes with Identify, which every version serves from its first moment on. */
public final class GrpcPeerProbe implements PeerProbe {

    private final CompletableFuture<NodeChannels> channels;

    /**
     * A probe that waits for {@code channels}: they need the metadata, whose controller needs this.
     */
    public GrpcPeerProbe(CompletableFuture<NodeChannels> channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<Boolean> reaches(int nodeId, Duration timeout) {
        return channelTo(nodeId)
                .thenCompose(channel ->
                        UnaryCall.raw(
                                        channel,
                                        BirthServiceGrpc.getIdentifyMethod(),
                                        IdentifyRequest.getDefaultInstance(),
                                        timeout)
                                .handle((response, failure) ->
                                        failure == null && response.getNodeId() == nodeId));
    }

    @Override
    public CompletableFuture<Boolean> reachesFrom(int witnessId, int nodeId, Duration timeout) {
        ProbeNodeRequest request =
                ProbeNodeRequest.newBuilder()
                        .setNodeId(nodeId)
                        .setTimeoutMs(Math.toIntExact(timeout.toMillis()))
                        .build();
        return channelTo(witnessId)
                .thenCompose(channel ->
                        UnaryCall.ask(
                                channel,
                                ReachabilityServiceGrpc.getProbeNodeMethod(),
                                request,
                                timeout.multipliedBy(2)))
                .thenApply(ProbeNodeResponse::getReached);
    }

    private CompletableFuture<Channel> channelTo(int nodeId) {
        return channels.thenApply(known ->
                known.toProbe(nodeId)
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.UNREACHABLE,
                                        "No address is known for node " + nodeId + ".")));
    }
}
