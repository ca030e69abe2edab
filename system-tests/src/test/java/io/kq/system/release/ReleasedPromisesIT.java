package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * This version keeps what 0.5.0 has promised: to erase, to hold, and to follow revocations. {@code
 * system-tests/release/write-separate-data.sh} describes the state.
 */
@Tag("slow")
class ReleasedPromisesIT {

    @TempDir private Path directory;

    private ReleasedState released;
    private Cluster cluster;
    private Cluster source;
    private NodeProcess node;
    private EmbeddedCli kq;

    @BeforeEach
    void prepare() throws IOException {
        released = ReleasedState.unpack("23a0b86b8", "separate", directory);
        source = Cluster.prepare(directory.resolve("source"), 1);
        cluster = Cluster.prepare(directory.resolve("cluster"), 1);
        node = cluster.node(0);
        kq = EmbeddedCli.against(cluster);
        for (NodeProcess each : List.of(node, source.node(0))) {
            each.set("authorization.enabled", "true");
            each.set("super.users", "User:ANONYMOUS");
        }
        Path mirrors = Files.createDirectory(directory.resolve("mirrors"));
        Files.write(
                mirrors.resolve("access.properties"),
                List.of("bootstrap.servers=" + source.bootstrap(), "kq.copy.users=true"));
        node.set("mirror.config.dir", mirrors.toString());
        node.set("mirror.sync.interval", "200ms");
        node.set("metadata.dir", directory.resolve("metadata").toString());
        node.set("remote.storage.url", released.directory().resolve("bucket").toUri().toString());
        node.set("remote.upload.interval", "200ms");
        node.set("log.retention.check.interval.ms", "200ms");
        released.copyData("source", source.node(0));
        source.startDeadNodes();
    }

    @AfterEach
    void stop() {
        try {
            cluster.close();
        } finally {
            source.close();
        }
    }

    @Test
    void heldJobsStayAndCopiedRulesFollowARevocation() throws IOException {
        released.copyData("data", node);
        FileTrees.copy(released.directory().resolve("metadata"), directory.resolve("metadata"));
        // Before the mirror runs again, so that only its notes tell these from the cluster's own.
        revokeOnTheSource();
        startAndAwaitHealthy();

        released.assertOutputs(kq, command -> command.matches("(cluster id|consume) .*"));
        assertRevoked();
        awaitRetention();
        lines(kq, "cluster upgrade --no-input");
        awaitRetention();
        assertJobsAreHeld();
    }

    @Test
    void aPointFromBeforeThePurgeLacksThePurgedRecords() throws IOException {
        String time = Files.readString(released.directory().resolve("before-purge.txt")).strip();
        node.writeConfigFile();
        // Without --force, the command watches the former owner's heartbeat for 30 s.
        Ran restored =
                Shell.in(directory)
                        .run(
                                "kq server restore --from-bucket --execute --force --at %s --config '%s'"
                                        .formatted(time, node.configFile()));
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        startAndAwaitHealthy();

        assertThat(lines(kq, "offsets -t events --time earliest")).containsExactly("events:0:60");
        released.assertOutputs(kq, command -> !command.startsWith("cluster id"));
        assertThat(lines(kq, "users list -o name")).containsExactly("erin");
        awaitRetention();
        assertJobsAreHeld();
    }

    private void revokeOnTheSource() {
        EmbeddedCli onSource = EmbeddedCli.against(source);
        for (String command :
                List.of(
                        "acls --remove --force --allow-principal User:erin --operation Read"
                                + " --topic orders",
                        "configs alter --user erin --delete-config producer_byte_rate",
                        "configs alter --user erin --delete-config SCRAM-SHA-256",
                        "configs alter --entity-type groups --entity-name shipping"
                                + " --delete-config share.delivery.count.limit")) {
            lines(onSource, command);
        }
    }

    private void assertRevoked() {
        for (String command :
                List.of("acls --list", "users list", "configs --describe --entity-type users")) {
            eventually(
                    "erin leaves " + command,
                    () -> !lines(kq, command).toString().contains("erin"));
        }
        String group = "configs --describe --entity-type groups --entity-name shipping";
        eventually("the config is gone", () -> !lines(kq, group).toString().contains("limit=3"));
        assertThat(kq.output("acls", "--list")).contains("User:frank");
        assertThat(kq.output("configs", "--describe", "--entity-type=users")).contains("frank");
    }

    /** The topic has the same retention as the jobs, and no queue. */
    private void awaitRetention() {
        assertThat(kq.run(List.of("produce", "unheld"), "expires\n").exitCode()).isZero();
        List<String> end = lines(kq, "offsets -t unheld --time latest");
        eventually(
                "retention has run",
                () -> lines(kq, "offsets -t unheld --time earliest").equals(end));
    }

    private void assertJobsAreHeld() {
        assertThat(lines(kq, "consume jobs --from-beginning --until-end"))
                .endsWith("waiting", "distant");
        String work = "consume jobs --group workers --share --timeout-ms 60000 --max-messages 1";
        assertThat(lines(kq, work)).containsExactly("waiting");
    }

    private void startAndAwaitHealthy() {
        cluster.startDeadNodes();
        eventually("HEALTHY", () -> kq.run(List.of("cluster", "health"), "").exitCode() == 0);
    }

    private static List<String> lines(EmbeddedCli cli, String command) {
        return cli.output(command.split(" ", -1)).lines().toList();
    }
}
