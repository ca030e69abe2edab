package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.admin.BalanceAdmin;
import io.kq.broker.request.admin.MetadataChanges;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.rpc.BalanceCodec;
import io.kq.v1.AlterBalanceRequest;
import io.kq.v1.AlterBalanceResponse;
import io.kq.v1.BalanceServiceGrpc.BalanceServiceImplBase;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.GetBalanceResponse;
import java.util.UUID;

/** The gRPC service of the balancer. */
public final class BalanceService extends BalanceServiceImplBase {

    private final BalanceAdmin balancer;
    private final MetadataChanges changes;

    public BalanceService(BalanceAdmin balancer, MetadataChanges changes) {
        this.balancer = balancer;
        this.changes = changes;
    }

    @Override
    public void getBalance(GetBalanceRequest request, StreamObserver<GetBalanceResponse> observer) {
        Answers.unary(
                observer,
                () -> balancer.describe(Access.current().context(), request.getMaxMoves()),
                status -> BalanceCodec.toProto(status));
    }

    @Override
    public void alterBalance(
            AlterBalanceRequest request, StreamObserver<AlterBalanceResponse> observer) {
        UUID id = RequestIds.parse(request.getRequestId(), changes);
        BalanceCommand command = BalanceCodec.fromProto(request);
        Answers.unary(
                observer,
                () -> balancer.alter(Access.current().context(), id, command),
                applied ->
                        AlterBalanceResponse.newBuilder()
                                .setPartitionCount(applied.reply())
                                .setVersion(applied.version())
                                .build());
    }
}
