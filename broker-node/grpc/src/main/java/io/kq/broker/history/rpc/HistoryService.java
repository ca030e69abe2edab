package io.kq.broker.history.rpc;

import io.grpc.stub.StreamObserver;
import io.kq.broker.census.Scans;
import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.NodeTraffic;
import io.kq.broker.rpc.Answers;
import io.kq.internal.v1.DescribeTrafficRequest;
import io.kq.internal.v1.DescribeTrafficResponse;
import io.kq.internal.v1.HistoryServiceGrpc.HistoryServiceImplBase;
import io.kq.internal.v1.ReadHistoryRequest;
import io.kq.internal.v1.ReadHistoryResponse;
import java.util.function.Supplier;

/** Tells other nodes what this one has moved, and what it remembers of the cluster. */
public final class HistoryService extends HistoryServiceImplBase {

    private final Supplier<NodeTraffic> traffic;
    private final ClusterHistory history;
    private final Scans scans;

    /** Of this node. */
    public HistoryService(Supplier<NodeTraffic> traffic, ClusterHistory history, Scans scans) {
        this.traffic = traffic;
        this.history = history;
        this.scans = scans;
    }

    @Override
    public void describeTraffic(
            DescribeTrafficRequest request, StreamObserver<DescribeTrafficResponse> observer) {
        Answers.unary(
                observer,
                () -> scans.run(traffic),
                now -> TrafficCodec.toProto(request.getTotalsOnly() ? now.totals() : now));
    }

    @Override
    public void readHistory(
            ReadHistoryRequest request, StreamObserver<ReadHistoryResponse> observer) {
        Answers.one(observer, HistoryCodec.answer(history, request));
    }
}
