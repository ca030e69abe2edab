package io.kq.mirror.rpc;

import io.grpc.stub.StreamObserver;
import io.kq.internal.v1.GetSchemaPollRequest;
import io.kq.internal.v1.GetSchemaPollResponse;
import io.kq.internal.v1.MirrorControllerServiceGrpc.MirrorControllerServiceImplBase;
import io.kq.mirror.control.MirrorControl;
import java.util.OptionalInt;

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
        OptionalInt awaitedId =
                request.hasAwaitedId()
                        ? OptionalInt.of(request.getAwaitedId())
                        : OptionalInt.empty();
        control.schemaPollAge(request.getMirror(), awaitedId)
                .ifPresent(age -> response.setAgeNanos(age.toNanos()));
        observer.onNext(response.build());
        observer.onCompleted();
    }
}
