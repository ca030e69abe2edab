package io.kq.broker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.census.Scans;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ExportMetadataRequest;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.ListBrokersRequest;
import io.kq.v1.ListReassignmentsRequest;
import io.kq.v1.PartitionServiceGrpc;
import io.kq.v1.PlanReassignmentsRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls that visit all partitions stay off the socket threads, which carry heartbeats. */
class ScansIT {

    @TempDir private Path directory;

    @Test
    void callsThatVisitAllPartitionsWaitForAScanThreadWhileTheirConnectionServesOthers()
            throws Exception {
        try (InJvmNode node = InJvmNode.start(directory)) {
            var cluster = ClusterServiceGrpc.newFutureStub(node.channel());
            cluster.getMetadata(GetMetadataRequest.getDefaultInstance()).get(30, SECONDS);
            CompletableFuture<Void> release = new CompletableFuture<>();
            for (int i = 0; i < Scans.THREADS; i++) {
                var _ = node.node().requests().admin().scans().run(release::join);
            }

            Map<String, Future<?>> calls = startScanningCalls(node);
            try {
                // One connection is served in order, so the calls above have been dispatched.
                cluster.getMetadata(GetMetadataRequest.getDefaultInstance()).get(30, SECONDS);
                assertThat(calls).allSatisfy((name, call) -> assertThat(call).as(name).isNotDone());
            } finally {
                release.complete(null);
            }

            for (Future<?> call : calls.values()) {
                assertThat(call.get(30, SECONDS)).isNotNull();
            }
        }
    }

    private static Map<String, Future<?>> startScanningCalls(InJvmNode node) {
        var cluster = ClusterServiceGrpc.newFutureStub(node.channel());
        var partitions = PartitionServiceGrpc.newFutureStub(node.channel());
        return Map.of(
                "ListBrokers",
                cluster.listBrokers(ListBrokersRequest.getDefaultInstance()),
                "GetHealth",
                cluster.getHealth(GetHealthRequest.getDefaultInstance()),
                "ExportMetadata",
                cluster.exportMetadata(ExportMetadataRequest.getDefaultInstance()),
                "ListReassignments",
                partitions.listReassignments(ListReassignmentsRequest.getDefaultInstance()),
                "PlanReassignments",
                partitions.planReassignments(PlanReassignmentsRequest.getDefaultInstance()));
    }
}
