package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node of a release with tiered topics and a queue was killed, and this version takes over, with
 * or without its disk. {@code system-tests/release/write-tiered-data.sh} describes the state.
 */
@Tag("slow")
class ReleasedBucketIT {

    private static final int EVENTS = 200;

    @TempDir private Path directory;

    private Cluster cluster;
    private NodeProcess node;
    private EmbeddedCli kq;

    @BeforeEach
    void prepare() {
        cluster = Cluster.prepare(directory.resolve("cluster"), 1);
        node = cluster.node(0);
        node.set("remote.upload.interval", "200ms");
        kq = EmbeddedCli.against(cluster);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"183cc229", "fd154c69", "23a0b86b8"})
    void tiersAndQueuesContinueWhereTheReleaseStopped(String release) throws IOException {
        ReleasedState released = unpack(release);
        released.copyData("data", node);
        startAndAwaitHealthy();
        released.assertOutputs(kq, command -> true);

        // Its backoff has ended, and with its stored delivery it reaches the limit of two.
        assertThat(work("--max-messages 1 --release")).containsExactly("released");
        eventually("another dead letter", () -> lines("consume dlq.jobs --last 5").size() == 3);
        assertThat(work("--max-messages 2")).containsExactly("waiting", "redriven");

        lines("cluster upgrade --no-input");
        assertThat(kq.output("dead-letters", "redrive", "workers")).contains(" 2 dead letters");
        assertThat(work("--max-messages 2")).containsExactlyInAnyOrder("rejected", "released");
        assertTierGrows();
    }

    @ParameterizedTest
    @ValueSource(strings = {"183cc229", "fd154c69", "23a0b86b8"})
    void clusterIsRestoredFromTheBucketOfTheRelease(String release) throws IOException {
        ReleasedState released = unpack(release);
        node.writeConfigFile();
        String restore = "kq server restore --from-bucket --execute --config " + node.configFile();
        Ran restored = Shell.in(directory).run(restore);
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        startAndAwaitHealthy();

        // A restored cluster has a new id. Before 0.5.0, a backup had only a queue's start offset.
        released.assertOutputs(
                kq, command -> !command.matches("(cluster id|dead-letters|groups .* workers) .*"));
        List<String> unfinished =
                release.equals("23a0b86b8")
                        ? List.of("released", "waiting", "redriven")
                        : List.of("released", "accepted-out-of-order", "waiting", "redriven");
        assertThat(work("--max-messages " + unfinished.size())).isEqualTo(unfinished);
        String ledger = "consume ledger --from-beginning --until-end --isolation-level ";
        assertThat(lines(ledger + "read_committed")).containsExactly("committed-1", "committed-2");
        assertThat(lines(ledger + "read_uncommitted")).endsWith("aborted");
        assertTierGrows();
    }

    private ReleasedState unpack(String release) throws IOException {
        ReleasedState released = ReleasedState.unpack(release, "tiered", directory);
        node.set("remote.storage.url", released.directory().resolve("bucket").toUri().toString());
        return released;
    }

    private void assertTierGrows() {
        Ran produced = kq.run(List.of("produce", "events"), "new\n");
        assertThat(produced.exitCode()).as(produced.err()).isZero();
        eventually(
                "the new record is uploaded",
                () ->
                        lines("offsets -t events --time latest-tiered")
                                .contains("events:0:" + EVENTS));
        assertThat(lines("consume events --from-beginning --until-end"))
                .hasSize(EVENTS + 1)
                .endsWith("new");
    }

    private void startAndAwaitHealthy() {
        cluster.startDeadNodes();
        eventually("HEALTHY", () -> kq.run(List.of("cluster", "health"), "").exitCode() == 0);
    }

    private List<String> work(String options) {
        return lines("consume jobs --group workers --share --timeout-ms 60000 " + options);
    }

    private List<String> lines(String command) {
        return kq.output(command.split(" ", -1)).lines().toList();
    }
}
