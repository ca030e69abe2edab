package io.kq.broker.rpc.node;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.internal.v1.ProbeNodeRequest;
import io.kq.internal.v1.ProbeNodeResponse;
import io.kq.internal.v1.ReachabilityServiceGrpc.ReachabilityServiceImplBase;
import io.kq.metadata.controller.PeerProbe;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Tells the controller whether this node reaches another one. */
public final class ReachabilityService extends ReachabilityServiceImplBase {

    /** Half of the longest broker session. */
    private static final long TIMEOUT_MILLIS_MAX = Duration.ofMinutes(5).toMillis();

    private final PeerProbe probe;

    public ReachabilityService(NodeChannels channels) {
        this.probe = new GrpcPeerProbe(CompletableFuture.completedFuture(channels));
    }

    @Override
    public void probeNode(ProbeNodeRequest request, StreamObserver<ProbeNodeResponse> observer) {
        long millis = Math.min(TIMEOUT_MILLIS_MAX, Integer.toUnsignedLong(request.getTimeoutMs()));
        Answers.unary(
                observer,
                () -> probe.reaches(request.getNodeId(), Duration.ofMillis(millis)),
                reached -> ProbeNodeResponse.newBuilder().setReached(reached).build());
    }
}
