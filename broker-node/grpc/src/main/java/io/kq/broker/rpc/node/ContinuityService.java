package io.kq.broker.rpc.node;

import io.grpc.stub.StreamObserver;
import io.kq.broker.continuity.ContinuityGuard;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.ContinuityServiceGrpc.ContinuityServiceImplBase;
import io.kq.internal.v1.ExchangeMarksRequest;
import io.kq.internal.v1.ExchangeMarksResponse;

/** Takes another voter's marks and responds with this node's. */
public final class ContinuityService extends ContinuityServiceImplBase {

    private final ContinuityGuard guard;

    public ContinuityService(ContinuityGuard guard) {
        this.guard = guard;
    }

    @Override
    public void exchangeMarks(
            ExchangeMarksRequest request, StreamObserver<ExchangeMarksResponse> observer) {
        Answers.unary(
                observer,
                () -> guard.exchange(ContinuityCodec.fromProto(request.getMarks())),
                own ->
                        ExchangeMarksResponse.newBuilder()
                                .setMarks(ContinuityCodec.toProto(own))
                                .build());
    }
}
