package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.kq.broker.rpc.server.HealthNames;
import io.kq.runtime.Bugs;
import io.kq.runtime.FreePorts;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.HealthFinding;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The health report, the metrics and both readiness probes of one node agree. */
class ReadinessIT {

    private final int adminPort = FreePorts.next();

    @TempDir private Path directory;

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + adminPort + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    private InJvmNode start() {
        return InJvmNode.start(directory.resolve("data"), "admin.listener=127.0.0.1:" + adminPort);
    }

    private static ServingStatus grpcHealth(InJvmNode node) {
        return HealthGrpc.newBlockingStub(node.channel())
                .check(HealthCheckRequest.newBuilder().setService(HealthNames.LOG).build())
                .getStatus();
    }

    private static List<String> findings(InJvmNode node) {
        return ClusterServiceGrpc.newBlockingStub(node.channel())
                .getHealth(GetHealthRequest.getDefaultInstance())
                .getFindingsList()
                .stream()
                .map(HealthFinding::getCode)
                .toList();
    }

    @Test
    void aBugIsAFindingAndAMetricAndLeavesTheNodeReady() throws Exception {
        InJvmNode node = start();
        try {
            eventually("it is healthy", () -> findings(node).isEmpty());
            Bugs.report("Failed on purpose", new IllegalStateException("planted"));

            assertThat(findings(node)).contains("internal_error");
            assertThat(get("/metrics").body()).contains("kq_internal_errors_total 1.0");
            assertThat(get("/readyz").statusCode()).isEqualTo(200);
        } finally {
            assertThatThrownBy(node::close).hasRootCauseMessage("planted");
        }
    }

    @Test
    void aNodeWithoutItsIndexIsNeitherHealthyNorReady() throws Exception {
        try (InJvmNode node = start()) {
            eventually("it is healthy", () -> findings(node).isEmpty());
            assertThat(grpcHealth(node)).isEqualTo(ServingStatus.SERVING);
            assertThat(get("/readyz").statusCode()).isEqualTo(200);
        }
        // The index is a cache that a node recreates, unless its path cannot be a directory.
        Path index = directory.resolve("data").resolve("index");
        Files.move(index, directory.resolve("old-index"));
        Files.createSymbolicLink(index, directory.resolve("unmounted").resolve("index"));

        try (InJvmNode node = start()) {
            assertThat(findings(node)).contains("index_unavailable");
            assertThat(grpcHealth(node)).isEqualTo(ServingStatus.NOT_SERVING);
            assertThat(get("/readyz").statusCode()).isEqualTo(503);
            assertThat(get("/readyz").body()).contains("has no RocksDB index");
            assertThat(get("/metrics").body())
                    .contains(
                            "kq_health_findings{finding=\"index_unavailable\",level=\"warning\"}"
                                    + " 1.0");
        }
    }
}
