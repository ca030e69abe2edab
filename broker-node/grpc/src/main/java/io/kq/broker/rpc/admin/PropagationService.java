package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.admin.Propagation;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.CallContext;
import io.kq.internal.v1.AwaitMetadataRequest;
import io.kq.internal.v1.AwaitMetadataResponse;
import io.kq.internal.v1.PropagationServiceGrpc.PropagationServiceImplBase;
import java.time.Duration;

/** Tells another node when this one has applied a metadata change. Served on the node port only. */
public final class PropagationService extends PropagationServiceImplBase {

    /** The wait of a call without a deadline. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Propagation propagation;

    public PropagationService(Propagation propagation) {
        this.propagation = propagation;
    }

    @Override
    public void awaitMetadata(
            AwaitMetadataRequest request, StreamObserver<AwaitMetadataResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        propagation.awaitLocally(
                                request.getVersion(),
                                request.getTopicsList(),
                                CallContext.timeLeft(TIMEOUT)),
                applied -> AwaitMetadataResponse.newBuilder().setApplied(applied).build());
    }
}
