package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A combined node becomes controller-only, and the cluster is restored from its backup. */
@Tag("slow")
@Timeout(400)
class ControllerRoleIT {

    @TempDir private Path directory;

    private Shell shell;

    private String ok(String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(line + "\n" + ran.out() + ran.err()).isZero();
        return ran.out();
    }

    @Test
    void recordsAndOffsetsSurviveTheChangeOfRoleAndARestore() {
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 2)) {
            shell = Shell.in(directory).against(cluster).embeddingCommands();
            NodeProcess voter = cluster.node(0);
            startAll(cluster);
            ok("kq topics --create --topic orders --replica-assignment 0");
            Ran produced =
                    EmbeddedCli.against(cluster)
                            .run(List.of("produce", "--topic", "orders"), "a\nb\nc\n");
            assertThat(produced.exitCode()).as(produced.err()).isZero();
            ok("kq consume --topic orders --group billing --from-beginning --max-messages 1");

            voter.stop();
            voter.start(Map.of("process.roles", "controller"));
            assertThat(voter.awaitEnd()).isEqualTo(1);
            assertThat(voter.errors()).contains("NODE_HAS_REPLICAS", "kq node decommission 0");

            voter.start();
            voter.awaitReady();
            eventually("it is healthy", () -> shell.run("kq cluster health").exitCode() == 0);
            ok("kq node decommission 0 --no-input");
            voter.stop();
            voter.set("process.roles", "controller");
            voter.start();
            voter.awaitReady();
            assertOnlyNodeOneHostsReplicas("first");

            cluster.nodes().forEach(NodeProcess::stop);
            ok("kq server backup last --config " + voter.configFile());
            cluster.nodes()
                    .forEach(node ->
                            ok("kq server restore last --execute --config " + node.configFile()));
            startAll(cluster);
            assertOnlyNodeOneHostsReplicas("second");
            assertThat(ok("kq consume --topic orders --group billing --until-end"))
                    .isEqualTo("b\nc\n");
        }
    }

    private static void startAll(Cluster cluster) {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.nodes().forEach(NodeProcess::awaitReady);
    }

    private void assertOnlyNodeOneHostsReplicas(String topic) {
        eventually("it is healthy", () -> shell.run("kq cluster health").exitCode() == 0);
        ok("kq topics --create --partitions 2 --topic " + topic);
        assertThat(ok("kq topics --describe --topic " + topic))
                .contains("Replicas: 1")
                .doesNotContain("Replicas: 0");
        assertThat(ok("kq cluster brokers").lines().filter(row -> row.contains("controller-only")))
                .singleElement()
                .satisfies(row -> assertThat(row).startsWith("0 "));
        for (String target : List.of("--partition 0 --replicas 0", "--broker-list 0,1")) {
            Ran moved = shell.run("kq reassign --execute --topic orders " + target);
            assertThat(moved.exitCode()).isNotZero();
            assertThat(moved.err()).contains("is controller-only");
        }
    }
}
