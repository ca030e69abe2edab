package io.kq.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.cli.fake.JsonSchema;
import io.kq.cli.fake.SilentClients;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {

    private final FakeCluster cluster = new FakeCluster();

    @TempDir private Path directory;

    private CommandRun run(String line) {
        return CommandRun.against(cluster).run(line);
    }

    @Test
    void showsTheProblemsThatAnOlderNodeReports() {
        cluster.fillDisk(0);
        CommandRun run = run("doctor");
        assertThat(run.exitCode()).isEqualTo(10);
        assertThat(run.err()).isEmpty();
        assertThat(run.out())
                .startsWith(
                        "CRITICAL  cluster 7Jq-fake-cluster: 1 node(s), 0 topic(s), 0"
                                + " partition(s)\n")
                .contains(
                        """

                        CRITICAL: Data directory /b of broker 0 is full: it takes no writes.
                          The answering node runs an older version and gives no details.
                          next: kq cluster status
                        """)
                .contains("\nnothing found: ");
    }

    @Test
    void commandsThatItNamesGoToTheClusterThatItLookedAt() {
        cluster.fillDisk(0);
        assertThat(run("doctor -b kq-0:9092").out())
                .contains("  next: kq -b kq-0:9092 cluster status\n");
    }

    /** Commands stay whole, to be copied. */
    @Test
    void sentencesEndBetweenWordsAtATerminal() {
        cluster.addBroker(1, false);
        String narrow = CommandRun.against(cluster).onTerminal().run("doctor --no-color").out();
        assertThat(narrow.lines().filter(line -> !line.startsWith("  next: ")))
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80));
        assertThat(narrow.replace("\n  ", " ")).isEqualTo(run("doctor").out().replace("\n  ", " "));
    }

    @Test
    void programsReadJson() {
        cluster.fillDisk(0);
        CommandRun run = run("doctor -o json");
        assertThat(run.exitCode()).isEqualTo(10);
        assertThat(JsonSchema.named("doctor").violations(run.out())).isEmpty();
        assertThat(run.out()).startsWith("{\"healthy\":false,\"state\":\"CRITICAL\",");
    }

    @Test
    void nobodyThereIsToldWithTheReason() {
        cluster.goDown(
                new RejectedException(
                        ErrorCode.UNREACHABLE,
                        "no broker answered.",
                        true,
                        Map.of("127.0.0.1:9092", "connection refused (2 tries, 1.0 s)")));
        CommandRun run = run("doctor");
        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(run.out())
                .startsWith("CRITICAL  no cluster found\n")
                .contains("CRITICAL: No node answers: 127.0.0.1:9092 connection refused.\n")
                .contains("not known: clocks, quorum, nodes, ")
                .endsWith(" (no node answers)\n");
    }

    /** The manual clock stands still, so each of the six waits takes the whole timeout. */
    @Test
    @Timeout(90)
    @Tag("slow")
    void whateverHangsItEndsInTime() {
        CommandRun run =
                CommandRun.against(new SilentClients(cluster)).run("doctor --request-timeout 3s");
        assertThat(run.exitCode()).isEqualTo(10);
        assertThat(run.out()).containsPattern("not known: .*partitions.*groups.* \\(timed out\\)");
        assertThat(run.out())
                .startsWith("TIMED OUT  ")
                .endsWith("  next: kq doctor --request-timeout 60s\n");
    }

    @Test
    void aNodeThatIsTooSlowIsNotReportedAsMissing() {
        cluster.goDown(
                new RejectedException(
                        ErrorCode.DEADLINE_EXCEEDED,
                        "no answer from 127.0.0.1:9092 within 0.4 s."));
        CommandRun run = run("doctor -b kq-0:9092");
        assertThat(run.exitCode()).isEqualTo(5);
        assertThat(run.out())
                .startsWith("TIMED OUT  the cluster did not answer in time\n")
                .contains("No node answered in time: kq-0:9092 timed out.\n")
                .endsWith("  next: kq -b kq-0:9092 doctor --request-timeout 60s\n");
        String json = run("doctor -o json").out();
        assertThat(json).contains("\"timedOut\":true");
        assertThat(JsonSchema.named("doctor").violations(json)).isEmpty();
    }

    @Test
    void aNodeOfThisMachineIsLookedAtByItsSettings() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Path settings =
                Files.writeString(
                        directory.resolve("kq.properties"),
                        "node.id=3\ndata.dirs=" + data + "\ntls.ca=" + directory + "/none.pem\n");
        CommandRun stopped = run("doctor --config " + settings);
        assertThat(stopped.out())
                .contains("WARNING: Node 3 of " + settings + " is not running.\n")
                .contains("  next: kq server start --config " + settings + "\n")
                .contains(
                        "CRITICAL: tls.ca=" + directory + "/none.pem cannot be used: no such file");
        Files.writeString(data.resolve("running.properties"), "pid=999999999\n");
        assertThat(run("doctor --config " + settings).out())
                .contains("WARNING: Node 3 of " + settings + " was killed or crashed.\n");
        assertThat(run("doctor --config /nonexistent").exitCode()).isEqualTo(2);
    }

    @Test
    void certificatesThatAreFineAndNotThisNodesAreFound() throws IOException {
        Path made = directory.resolve("certs");
        assertThat(run("certs dev --nodes 2 --dir " + made).exitCode()).isZero();
        for (int node = 0; node < 2; node++) {
            Path settings =
                    Files.writeString(
                            directory.resolve("kq.properties"),
                            "node.id=%d%ndata.dirs=%s%ntls.ca=%s%ntls.cert=%s%ntls.key=%s%n"
                                    .formatted(
                                            node,
                                            directory,
                                            made.resolve("ca.pem"),
                                            made.resolve("node-1.pem"),
                                            made.resolve("node-1.key")));
            String said = run("doctor --config " + settings).out();
            assertThat(said.contains("node-1.pem cannot be used")).as(said).isEqualTo(node == 0);
        }
    }

    @Test
    void itsTimeIsABoundAndNoDelay() {
        long begin = System.nanoTime();
        run("doctor --request-timeout 60s");
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(Duration.ofSeconds(20));
    }
}
