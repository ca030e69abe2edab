package io.kq.broker.rpc.survey;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.forward.QuorumCodec;
import io.kq.v1.UpgradeMetadataRequest;
import io.kq.v1.UpgradeMetadataResponse;
import io.kq.v1.UpgradeServiceGrpc.UpgradeServiceImplBase;

/** The gRPC service that raises the metadata version. */
public final class UpgradeService extends UpgradeServiceImplBase {

    private final ClusterAdmin cluster;

    public UpgradeService(ClusterAdmin cluster) {
        this.cluster = cluster;
    }

    @Override
    public void upgradeMetadata(
            UpgradeMetadataRequest request, StreamObserver<UpgradeMetadataResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        cluster.upgradeMetadata(
                                Access.current().context(), request.getValidateOnly()),
                QuorumCodec::toProto);
    }
}
