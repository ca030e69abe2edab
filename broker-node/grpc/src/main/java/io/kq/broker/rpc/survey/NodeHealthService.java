package io.kq.broker.rpc.survey;

import io.grpc.stub.StreamObserver;
import io.kq.broker.census.Scans;
import io.kq.broker.health.LocalHealth;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.DescribeNodeRequest;
import io.kq.internal.v1.DescribeNodeResponse;
import io.kq.internal.v1.NodeHealthServiceGrpc.NodeHealthServiceImplBase;

/** Reports this node's own state to the node that assesses the cluster's health. */
public final class NodeHealthService extends NodeHealthServiceImplBase {

    private final LocalHealth local;
    private final Scans scans;

    public NodeHealthService(LocalHealth local, Scans scans) {
        this.local = local;
        this.scans = scans;
    }

    @Override
    public void describeNode(
            DescribeNodeRequest request, StreamObserver<DescribeNodeResponse> observer) {
        Answers.scanned(observer, scans, () -> NodeReportCodec.toProto(local.report()));
    }
}
