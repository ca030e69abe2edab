package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of the distribution without a store, and with an S3 server that hangs. */
@Tag("rotation")
class RemoteStoreIT {

    private static final String SDK = "software.amazon.awssdk.";

    /** Its entry in a list of objects. */
    private volatile String owner = "";

    private volatile boolean hanging;

    @TempDir private Path directory;

    @Test
    void aNodeWithoutAStoreLoadsNoSdkClass() throws IOException {
        try (Cluster cluster = start(Map.of())) {
            EmbeddedCli kq = EmbeddedCli.against(cluster);
            kq.output("topics", "--create", "--topic", "t", "--partitions", "1");
            produce(kq, "one\n");

            assertThat(cluster.node(0).stop()).isEqualTo(NodeProcess.STOPPED);
            assertThat(loadedClasses(" io.kq.broker.Node ")).hasSize(1);
            assertThat(loadedClasses(SDK)).isEmpty();
        }
    }

    @Test
    void producersAndConsumersGoOnWhileAnUploadHangs() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        try (Cluster cluster = start(storeAt(server.getAddress().getPort()))) {
            EmbeddedCli kq = EmbeddedCli.against(cluster);
            kq.output(
                    ("topics --create --topic t --partitions 1 --config remote.storage.enable=true"
                                    + " --config segment.bytes=4096 --config local.retention.ms=1")
                            .split(" ", -1));
            String record = "x".repeat(3000) + "\n";
            produce(kq, record);
            eventually("an upload hangs", () -> hanging);

            for (int i = 0; i < 4; i++) {
                produce(kq, record);
            }

            assertThat(kq.output("consume", "--topic", "t", "--from-beginning", "--until-end"))
                    .isEqualTo(record.repeat(5));
            assertThat(cluster.node(0).stop()).isEqualTo(NodeProcess.STOPPED);
            assertThat(loadedClasses(SDK)).isNotEmpty();
        } finally {
            server.stop(0);
        }
    }

    /** A bucket that remembers only its owner, and never responds to an upload of records. */
    private void respond(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith(".batches")) {
            hanging = true;
            return;
        }
        exchange.getRequestBody().readAllBytes();
        if (exchange.getRequestMethod().equals("GET")) {
            boolean ofOwners = exchange.getRequestURI().getQuery().contains("prefix=owners/");
            String list = "<ListBucketResult>" + (ofOwners ? owner : "") + "</ListBucketResult>";
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(list.getBytes(UTF_8));
        } else {
            if (path.startsWith("/bucket/owners/")) {
                owner =
                        "<Contents><Key>"
                                + path.substring("/bucket/".length())
                                + "</Key><Size>1</Size>"
                                + "<LastModified>2026-01-01T00:00:00Z</LastModified></Contents>";
            }
            exchange.sendResponseHeaders(200, -1);
        }
        exchange.close();
    }

    /** With static keys and a region, the SDK contacts nothing else. No request times out. */
    private static Map<String, String> storeAt(int port) {
        return Map.of(
                "remote.storage.url", "s3://bucket",
                "remote.storage.endpoint", "http://127.0.0.1:" + port,
                "remote.storage.region", "us-east-1",
                "remote.storage.access.key", "test-access-key",
                "remote.storage.secret.key", "test-secret-key",
                "remote.storage.request.timeout", "10m",
                "remote.upload.interval", "100ms",
                "log.retention.check.interval.ms", "100ms");
    }

    private Cluster start(Map<String, String> settings) {
        Cluster cluster = Cluster.prepare(directory, 1, settings);
        cluster.node(0).addJvmOption("-Xlog:class+load:file=" + directory.resolve("classes"));
        cluster.startDeadNodes();
        return cluster;
    }

    private List<String> loadedClasses(String part) throws IOException {
        return Files.readAllLines(directory.resolve("classes")).stream()
                .filter(line -> line.contains(part))
                .toList();
    }

    private static void produce(EmbeddedCli kq, String lines) {
        Ran ran = kq.run(List.of("produce", "--topic", "t"), lines);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
    }
}
