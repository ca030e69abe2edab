package io.kq.broker.rpc.node;

import io.grpc.stub.StreamObserver;
import io.kq.broker.disk.DiskLatency;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.CompareDisksRequest;
import io.kq.internal.v1.CompareDisksResponse;
import io.kq.internal.v1.DiskCondition;
import io.kq.internal.v1.DiskServiceGrpc;
import io.kq.metadata.controller.DiskReport;
import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Both ends of the call by which a node reports its disks and learns how fast another's are. */
public final class DiskService extends DiskServiceGrpc.DiskServiceImplBase {
    private final Consumer<DiskReport> reports;
    private final Supplier<Optional<DiskLatency>> latency;

    public DiskService(Consumer<DiskReport> reports, Supplier<Optional<DiskLatency>> latency) {
        this.reports = reports;
        this.latency = latency;
    }

    /** Calls another node, also while this node's other event loops are stuck. */
    public static CompletableFuture<DiskLatency> call(
            NodeChannels channels, int nodeId, DiskReport report, Duration timeout) {
        CompareDisksRequest request =
                CompareDisksRequest.newBuilder()
                        .setNodeId(report.nodeId())
                        .setBrokerEpoch(report.brokerEpoch())
                        .setCondition(toProto(report.condition()))
                        .setDirectory(report.directory())
                        .setBlocked(report.blocked())
                        .build();
        return channels.toReportDisks(nodeId)
                .map(channel ->
                        UnaryCall.raw(
                                channel, DiskServiceGrpc.getCompareDisksMethod(), request, timeout))
                .orElseGet(() -> UnaryCall.unknownAddress(nodeId))
                .thenApply(response ->
                        new DiskLatency(response.getWorstNanos(), response.getBusyNanos()));
    }

    @Override
    public void compareDisks(
            CompareDisksRequest request, StreamObserver<CompareDisksResponse> observer) {
        fromProto(request).ifPresent(reports);
        Answers.unary(
                observer,
                this::ownLatency,
                own ->
                        CompareDisksResponse.newBuilder()
                                .setWorstNanos(own.worstNanos())
                                .setBusyNanos(own.busyNanos())
                                .build());
    }

    private CompletableFuture<DiskLatency> ownLatency() {
        Optional<DiskLatency> own = latency.get();
        return own.isPresent()
                ? CompletableFuture.completedFuture(own.get())
                : CompletableFuture.failedFuture(
                        new RejectedException(
                                ErrorCode.NOT_READY, "No directory has completed a write."));
    }

    /** Empty for a condition of a newer version. */
    private static Optional<DiskReport> fromProto(CompareDisksRequest request) {
        return Stream.of(Condition.values())
                .filter(condition -> toProto(condition) == request.getCondition())
                .findFirst()
                .map(condition ->
                        new DiskReport(
                                request.getNodeId(),
                                request.getBrokerEpoch(),
                                condition,
                                request.getDirectory(),
                                request.getBlocked()));
    }

    private static DiskCondition toProto(Condition condition) {
        return switch (condition) {
            case HEALTHY -> DiskCondition.DISK_CONDITION_HEALTHY;
            case SLOW -> DiskCondition.DISK_CONDITION_SLOW;
            case STALLED -> DiskCondition.DISK_CONDITION_STALLED;
        };
    }
}
