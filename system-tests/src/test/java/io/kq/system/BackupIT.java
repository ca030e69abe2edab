package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import io.kq.system.harness.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of which nothing is left but a file is made again what it was. */
@Tag("slow")
class BackupIT {

    /** Of everything that is agreed on, one. */
    private static final List<String> MADE =
            List.of(
                    "kq topics --create --topic orders --partitions 2 --config retention.ms=1d",
                    "echo one | kq produce --topic orders",
                    "kq consume --topic orders --group billing --from-beginning --until-end",
                    "kq acls --add --allow-principal User:alice --producer --topic orders",
                    "kq configs --alter --user alice --add-config producer_byte_rate=1MiB",
                    "kq configs --alter --client-defaults --add-config consumer_byte_rate=2MiB",
                    "kq configs --alter --entity-type brokers --entity-default"
                            + " --add-config log.retention=3d",
                    "kq configs --alter --broker 0 --add-config logging.level=debug");

    private static final Pattern LEADER = Pattern.compile("(?m)^(\\d+) .* leader ");

    @TempDir private Path directory;
    private Shell shell;

    @Test
    void clusterOfWhichNothingIsLeftComesBackAsItWas() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 3)) {
            shell = Shell.in(directory).against(cluster).embeddingCommands();
            MADE.forEach(this::ok);
            backUp(cluster, "running");
            List<String> before = facts("running");
            assertThat(before).hasSizeGreaterThan(12);
            NodeProcess dead = backUpWhileTheLeaderDies(cluster, before);
            ok("kq server backup stopped --config " + dead.configFile());
            assertThat(facts("stopped")).isEqualTo(before);

            cluster.nodes().forEach(NodeProcess::close);
            for (NodeProcess node : cluster.nodes()) {
                delete(node.dataDirectory());
                ok("kq server restore running --execute --config " + node.configFile());
            }
            // The restored log level of node 0 would apply to its whole JVM.
            cluster.startInJvmExcept(0);
            eventually(
                    "it is told that one voter is too few",
                    () -> shell.run("kq cluster health").out().contains("only metadata voter"));
            for (int id = 1; id < 3; id++) {
                String vote = "kq cluster add-voter " + id;
                eventually(vote, () -> shell.run(vote).exitCode() == 0);
            }
            eventually("all is well", () -> shell.run("kq cluster health").exitCode() == 0);
            backUp(cluster, "restored");
            assertThat(facts("restored")).isEqualTo(before);
        }
    }

    /** Not from its old offset on, which is in the midst of what is written next. */
    @Test
    void groupReadsAllThatIsWrittenAfterItsRecordsWereLost() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 1)) {
            shell = Shell.in(directory).against(cluster).embeddingCommands();
            ok("kq topics --create --topic orders --partitions 1");
            ok("seq 100 | kq produce --topic orders");
            ok("kq consume --topic orders --group billing --from-beginning --until-end");
            ok("kq consume --topic orders --group early --from-beginning --until-end");
            ok("kq groups reset-offsets workers --share --topic orders --to-offset 90 --execute");
            assertThat(work("orders", 10)).hasSize(10);
            backUp(cluster, "running");
            NodeProcess node = cluster.node(0);
            node.close();
            delete(node.dataDirectory());
            restore(node, "running");
            cluster.startInJvmExcept();
            eventually(
                    "written",
                    () -> shell.run("seq 1001 1060 | kq produce --topic orders").exitCode() == 0);
            Ran early = shell.run("kq consume --topic orders --group early --until-end");
            assertThat(early.out().lines()).as(early.err()).hasSize(60);
            ok("seq 1061 1250 | kq produce --topic orders");
            Ran first = shell.run("kq consume --topic orders --group billing --max-messages 150");
            assertThat(first.err()).contains("WARNING: ");
            Ran rest = shell.run("kq consume --topic orders --group billing --until-end");
            assertThat(rest.err()).doesNotContain("WARNING: ");
            assertThat((first.out() + rest.out()).lines())
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1001, 1250).mapToObj(Integer::toString).toList());
            assertThat(shell.run("kq groups describe workers -o json").out())
                    .contains("\"startOffset\":0,\"backlog\":250");
            assertThat(work("orders", 2)).containsExactly("1001", "1002");
        }
    }

    @Test
    void queueResumesAtItsPositionInTheBackup() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 1)) {
            shell = Shell.in(directory).against(cluster).embeddingCommands();
            ok("kq topics --create --topic jobs --partitions 1");
            ok(
                    "kq configs --alter --entity-type groups --entity-name workers"
                            + " --add-config share.auto.offset.reset=earliest");
            ok("seq 6 | kq produce --topic jobs");
            assertThat(work("jobs", 2)).containsExactly("1", "2");
            NodeProcess node = cluster.node(0);
            node.close();
            ok("kq server backup stopped --config " + node.configFile());

            // A backup from the disk has no positions, so the brokers' own state applies.
            restore(node, "stopped");
            cluster.startDeadNodes();
            assertThat(work("jobs", 1)).containsExactly("3");

            backUp(cluster, "running");
            assertThat(work("jobs", 2)).containsExactly("4", "5");
            node.close();
            delete(node.dataDirectory().resolve("raft"));
            restore(node, "running");
            cluster.startInJvmExcept();
            assertThat(work("jobs", 3)).containsExactly("4", "5", "6");
        }
    }

    @Test
    void jobThatIsNewerThanTheBackupOutlivesItsRetention() throws IOException {
        Map<String, String> settings = Map.of("log.retention.check.interval.ms", "100");
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 1, settings)) {
            cluster.startDeadNodes();
            shell = Shell.in(directory).against(cluster).embeddingCommands();
            ok("kq topics --create --topic jobs --partitions 1");
            backUp(cluster, "before-the-job");
            ok("echo reminder | kq produce --topic jobs --delay 1s");
            NodeProcess node = cluster.node(0);
            node.close();
            delete(node.dataDirectory().resolve("raft"));
            restore(node, "before-the-job");
            cluster.startInJvmExcept();

            ok("kq configs --alter --topic jobs --add-config retention.ms=100");
            String describe = "kq topics --describe --topic jobs";
            eventually("the hold", () -> shell.run(describe).out().contains("unclaimed_jobs"));

            ok(
                    "kq configs --alter --entity-type groups --entity-name workers"
                            + " --add-config share.delivery.delay.ms=0");
            assertThat(work("jobs", 1)).containsExactly("reminder");
        }
    }

    private void restore(NodeProcess node, String backup) {
        ok("kq server restore " + backup + " --execute --config " + node.configFile());
    }

    /** With an absolute path, the command needs no process in the shell's directory. */
    private void backUp(Cluster cluster, String file) {
        EmbeddedCli.against(cluster)
                .output("cluster", "backup", directory.resolve(file).toString());
    }

    /** Accepts so many records in the share group "workers". */
    private List<String> work(String topic, int count) {
        Ran ran =
                shell.run(
                        "kq consume " + topic + " --group workers --share --max-messages " + count);
        assertThat(ran.exitCode()).as(ran.toString()).isZero();
        return ran.out().lines().toList();
    }

    /**
     * One after the other, before, during and after an election: each is whole, or there is none.
     *
     * @return who died
     */
    private NodeProcess backUpWhileTheLeaderDies(Cluster cluster, List<String> before)
            throws IOException {
        Matcher leader = LEADER.matcher(shell.run("kq cluster quorum").out());
        assertThat(leader.find()).isTrue();
        NodeProcess dies = cluster.node(Integer.parseInt(leader.group(1)));
        try (Window backups =
                shell.open("for i in 1 2 3 4; do kq cluster backup during-$i; done")) {
            eventually(
                    "the first is over",
                    () ->
                            Files.exists(directory.resolve("during-1"))
                                    || backups.err().contains("error: "));
            dies.kill();
            backups.awaitEnd();
            try (Stream<Path> files = Files.list(directory)) {
                List<String> written =
                        files.map(file -> file.getFileName().toString())
                                .filter(name -> name.startsWith("during-"))
                                .toList();
                for (String file : written) {
                    assertThat(facts(file)).as(file).isEqualTo(before);
                }
                long refused = backups.err().lines().filter(l -> l.startsWith("error: ")).count();
                assertThat(written.size() + refused).as(backups.err()).isEqualTo(4);
            }
        }
        return dies;
    }

    private void ok(String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(line + "\n" + ran.out() + ran.err()).isZero();
    }

    /** All but what has to differ: when it was taken, of which cluster, epochs, the checksum. */
    private List<String> facts(String backup) throws IOException {
        return Files.readAllLines(directory.resolve(backup)).stream()
                .filter(line -> !line.startsWith("cluster ") && !line.startsWith("crc "))
                .map(line -> line.replaceFirst("^partition \\d+", "partition"))
                .toList();
    }

    private static void delete(Path tree) throws IOException {
        try (Stream<Path> paths = Files.walk(tree)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
