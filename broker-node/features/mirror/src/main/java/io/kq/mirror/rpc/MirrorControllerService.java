package io.kq.mirror.rpc;

import io.grpc.stub.StreamObserver;
import io.kq.internal.v1.GetSchemaPollRequest;
import io.kq.internal.v1.GetSchemaPollResponse;
import io.kq.internal.v1.MirrorControllerServiceGrpc.MirrorControllerServiceImplBase;
import io.kq.mirror.control.MirrorControl;

/** {@code kq.internal.v1.MirrorControllerService}. */
final class MirrorControllerService extends MirrorControllerServiceImplBase {

    private final MirrorControl control;

    MirrorControllerService(MirrorControl control) {
        this.control = control;
    }

    @Override
    public void getSchemaPoll(
            GetSchemaPollRequest request, StreamObserver<GetSchemaPollResponse> observer) {
        GetSchemaPollResponse.Builder response = GetSchemaPollResponse.newBuilder();
        control.schemaPollAge(request.getMirror(), request.getAwaited())
                .ifPresent(age -> response.setAgeNanos(age.toNanos()));
        observer.onNext(response.build());
        observer.onCompleted();
    }
}
