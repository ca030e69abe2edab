package io.kq.system.faults;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The controller steps aside while every thread that logs is stuck. Named pipes stand in for the
 * log file and the probe file of a hung disk, so the test needs no root.
 */
@Tag("rotation")
class StuckLogIT {

    private static final String TOPIC = "orders";
    private static final Duration BOUND = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<RandomAccessFile> openPipes = new ArrayList<>();

    /** The readers of the logs come first, by node id. */
    private final List<Process> children = new ArrayList<>();

    @TempDir private Path directory;

    private Cluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = Cluster.prepare(directory, 3);
        for (NodeProcess node : cluster.nodes()) {
            node.set("admin.listener", "127.0.0.1:" + FreePorts.next());
            Files.createDirectories(logOf(node).getParent());
            makePipe(logOf(node));
            // Without a reader, a write would fail instead of blocking.
            openPipes.add(new RandomAccessFile(logOf(node).toFile(), "rw"));
            children.add(readLog(node));
        }
        cluster.startDeadNodes();
    }

    @AfterEach
    void stop() throws IOException {
        try {
            cluster.close();
        } finally {
            children.forEach(Process::destroyForcibly);
            for (RandomAccessFile pipe : openPipes) {
                pipe.close();
            }
        }
    }

    @Test
    void aControllerWithAHungDiskAndAStuckLogStepsAsideAndReturns() throws Exception {
        NodeProcess sick;
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()))) {
            admin.createTopic(NewTopic.of(TOPIC, 3)).join();
            eventually("all nodes lead", () -> leaders(admin).containsAll(List.of(0, 1, 2)));
            sick = cluster.node(admin.describeQuorum().join().leader());
        }
        String other = cluster.node((sick.id() + 1) % 3).address();
        Path probe = sick.dataDirectory().resolve("sync-probe");
        try (Socket client = connectAsKafkaClient(sick);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(other))) {
            children.get(sick.id()).destroyForcibly().waitFor();
            Process filler =
                    new ProcessBuilder("yes", "").redirectOutput(logOf(sick).toFile()).start();
            children.add(filler);
            Files.move(makePipe(directory.resolve("pipe")), probe, StandardCopyOption.ATOMIC_MOVE);

            eventually("health names the directory", BOUND, () -> reportsStall(admin, sick));
            eventually("the others lead", BOUND, () -> !leaders(admin).contains(sick.id()));
            assertThat(admin.describeQuorum().join().leader()).isNotEqualTo(sick.id());
            eventually("the node is not ready", () -> readiness(sick) == 503);
            assertThat(isClosedByNode(client)).isTrue();

            filler.destroyForcibly().waitFor();
            children.add(readLog(sick));
            // Opening both ends releases the waiting probe.
            openPipes.add(new RandomAccessFile(probe.toFile(), "rw"));
            Files.delete(probe);

            eventually("the node is ready", BOUND, () -> readiness(sick) == 200);
            eventually("the node is in sync", BOUND, () -> isInSync(admin, sick));
        }
    }

    private static Path logOf(NodeProcess node) {
        return node.configFile().resolveSibling("logs").resolve("kq.log");
    }

    private static Path makePipe(Path path) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("mkfifo", path.toString()).start().waitFor()).isZero();
        return path;
    }

    /** Copies the log to a file whose name the harness searches for bugs. */
    private static Process readLog(NodeProcess node) throws IOException {
        Path copy = logOf(node).resolveSibling("kq-copy.log");
        return new ProcessBuilder("cat", logOf(node).toString())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(copy.toFile()))
                .start();
    }

    private static List<Integer> leaders(KqAdmin admin) {
        return admin.describeTopic(TOPIC).join().partitions().stream()
                .map(partition -> partition.leader())
                .toList();
    }

    private static boolean isInSync(KqAdmin admin, NodeProcess node) {
        return admin.describeTopic(TOPIC).join().partitions().stream()
                .allMatch(partition -> partition.isr().contains(node.id()));
    }

    private static boolean reportsStall(KqAdmin admin, NodeProcess node) {
        return admin.healthReport().join().findings().stream()
                .filter(finding -> finding.code().equals("directory_stalled"))
                .anyMatch(finding -> finding.problem().contains(node.dataDirectory().toString()));
    }

    private int readiness(NodeProcess node) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + node.setting("admin.listener") + "/readyz");
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(10)).build();
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }

    /** Exchanges ApiVersions, because a node closes a silent connection anyway. */
    private static Socket connectAsKafkaClient(NodeProcess node) throws IOException {
        URI address = URI.create("//" + node.address());
        Socket client = new Socket(address.getHost(), address.getPort());
        client.setSoTimeout((int) BOUND.toMillis());
        client.getOutputStream().write(HexFormat.of().parseHex("0000000a0012000000000001ffff"));
        DataInputStream response = new DataInputStream(client.getInputStream());
        response.skipNBytes(response.readInt());
        return client;
    }

    private static boolean isClosedByNode(Socket client) throws IOException {
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }
}
