package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands, the console API, the metrics and readiness agree on what is wrong. */
@Tag("rotation")
class HealthIT {

    private static final String STALE = "this output may be stale";

    private static final Pattern SHARD_UNAVAILABLE =
            Pattern.compile("finding=\"shard_no_(leader|majority)\",level=\"critical\"} 1.0");

    /** The admin port of node 0. */
    private final String adminAddress = "127.0.0.1:" + FreePorts.next();

    @TempDir private Path directory;

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + adminAddress + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    @Test
    void aNodeThatCannotLoadACodecIsCriticalAndNotReady() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 1)) {
            cluster.node(0).set("admin.listener", adminAddress);
            cluster.node(0).addJvmOption("-DZstdNativePath=" + directory.resolve("missing.so"));
            cluster.startDeadNodes();
            String problem = "Broker 0 cannot load the zstd compression codec.";

            Ran health =
                    Shell.in(directory)
                            .against(cluster)
                            .embeddingCommands()
                            .run("kq cluster health");

            assertThat(health.exitCode()).isEqualTo(10);
            assertThat(health.out()).startsWith("CRITICAL").contains(problem);
            assertThat(get("/readyz").statusCode()).isEqualTo(503);
            assertThat(get("/readyz").body()).contains(problem);
            assertThat(get("/metrics").body())
                    .contains("{finding=\"codec_unavailable\",level=\"critical\"} 1.0");
        }
    }

    /**
     * Puts a file where the node's Raft log of shard 0 belongs, so that it cannot open the shard.
     */
    private void blockShard(NodeProcess node, String clusterId) throws IOException {
        String group =
                UUID.nameUUIDFromBytes(("kq:" + clusterId + ":shard:0").getBytes(UTF_8)).toString();
        Path log;
        try (Stream<Path> files = Files.walk(node.dataDirectory())) {
            log = files.filter(file -> file.endsWith(group)).findFirst().orElseThrow();
        }
        Files.move(log, directory.resolve("shard-of-node-" + node.id()));
        Files.createFile(log);
    }

    @Test
    void aLostShardAndStaleMetadataAreReportedByEveryCommand() throws Exception {
        try (Cluster cluster =
                Cluster.prepare(
                        directory.resolve("cluster"), 3, Map.of("coordination.shards", "1"))) {
            cluster.node(0).set("admin.listener", adminAddress);
            cluster.startDeadNodes();
            Shell shell = Shell.in(directory).against(cluster).embeddingCommands();
            shell.run("kq topics --create --topic t --partitions 3");
            eventually("it is healthy", () -> shell.run("kq cluster health").exitCode() == 0);
            String clusterId = shell.run("kq cluster id").out().strip();
            List<NodeProcess> others = List.of(cluster.node(1), cluster.node(2));

            for (NodeProcess node : others) {
                assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
                blockShard(node, clusterId);
                node.start();
                node.awaitReady();
            }
            assertShardIsLost(shell, EmbeddedCli.against(cluster));
            assertThat(get("/api/v1/health").body()).contains("shard_no_majority");
            eventually(
                    "the metric behind KqShardUnavailable is set",
                    () -> SHARD_UNAVAILABLE.matcher(get("/metrics").body()).find());

            others.forEach(NodeProcess::kill);
            assertOutputIsStale(shell);
            assertThat(get("/api/v1/health").body()).contains("\"stale\":true");
            assertThat(get("/readyz").statusCode()).as("its own state is intact").isEqualTo(200);
        }
    }

    private static void assertShardIsLost(Shell shell, EmbeddedCli cli) {
        String problem = "Coordination shard 0 has no majority: 1 of 3 voters up.";
        eventually(
                "only the shard is reported",
                () ->
                        shell.run("kq cluster health")
                                .out()
                                .equals(
                                        "CRITICAL (Coordination shard 0 has no majority)\n  "
                                                + problem
                                                + "\n"));
        assertThat(cli.run(List.of("doctor"), "").out()).contains("CRITICAL: " + problem);
        assertThat(shell.run("kq node status 0 -o json").out())
                .contains("\"metadataIfStopped\":false,\"neededByShards\":[0]");
        assertThat(shell.run("kq groups --list --request-timeout 3s").err())
                .contains("coordination shard")
                .doesNotContain("metadata quorum");
    }

    private static void assertOutputIsStale(Shell shell) {
        Ran election = shell.run("kq leaders --elect --election-type unclean --topic t");
        assertThat(election.exitCode()).isNotZero();
        assertThat(election.err()).contains("[QUORUM_LOST]");
        assertThat(shell.run("kq cluster status").err()).contains(STALE);
        eventually(
                "the topics are marked as stale",
                () -> shell.run("kq topics --describe").err().contains(STALE));
    }
}
