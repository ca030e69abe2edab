package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.GetMirrorTaskRequest;
import io.kq.v1.GetMirrorTaskResponse;
import io.kq.v1.ListMirrorsRequest;
import io.kq.v1.ListMirrorsResponse;
import io.kq.v1.MirrorServiceGrpc;
import io.kq.v1.StartMirrorTaskRequest;
import io.kq.v1.StartMirrorTaskResponse;

/** {@code kq.v1.MirrorService} on a node that does not mirror: each call is told why. */
public final class MirrorsOffService extends MirrorServiceGrpc.MirrorServiceImplBase {

    private final String reason;

    public MirrorsOffService(String reason) {
        this.reason = reason;
    }

    @Override
    public void listMirrors(
            ListMirrorsRequest request, StreamObserver<ListMirrorsResponse> observer) {
        throw off();
    }

    @Override
    public void startMirrorTask(
            StartMirrorTaskRequest request, StreamObserver<StartMirrorTaskResponse> observer) {
        throw off();
    }

    @Override
    public void getMirrorTask(
            GetMirrorTaskRequest request, StreamObserver<GetMirrorTaskResponse> observer) {
        throw off();
    }

    private RejectedException off() {
        return new RejectedException(ErrorCode.FAILED_PRECONDITION, reason);
    }
}
