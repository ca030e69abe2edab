package io.kq.broker.rpc.probe;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.CallContext;
import io.kq.v1.ProbeClusterRequest;
import io.kq.v1.ProbeClusterResponse;
import io.kq.v1.ProbeServiceGrpc.ProbeServiceImplBase;
import io.kq.v1.ProbeStep;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code kq.v1.ProbeService}. It exists only in gRPC, so the gate alone authorizes and audits it.
 */
public final class ProbeService extends ProbeServiceImplBase {

    private static final Duration CALL_TIMEOUT_MAX = Duration.ofSeconds(25);

    private final ClusterProbe probe;

    /** Guarded by this. */
    private CompletableFuture<List<ProbeStep>> latest =
            CompletableFuture.completedFuture(List.of());

    public ProbeService(ClusterProbe probe) {
        this.probe = probe;
    }

    @Override
    public void probeCluster(
            ProbeClusterRequest request, StreamObserver<ProbeClusterResponse> observer) {
        // The caller must learn which step hangs before its own deadline passes.
        Duration timeout = CallContext.timeLeft(CALL_TIMEOUT_MAX).multipliedBy(4).dividedBy(5);
        Answers.unary(
                observer,
                () -> runOrJoin(timeout),
                steps -> ProbeClusterResponse.newBuilder().addAllSteps(steps).build());
    }

    private synchronized CompletableFuture<List<ProbeStep>> runOrJoin(Duration timeout) {
        if (latest.isDone()) {
            latest = probe.run(timeout);
        }
        return latest.copy();
    }
}
