package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process: what it prints, and how it ends. */
@Tag("rotation")
class BrokerMainIT {

    @TempDir Path directory;

    private Ran run(Map<String, String> environment, String... arguments) {
        Shell shell = Shell.in(directory);
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            shell = shell.with(variable.getKey(), variable.getValue());
        }
        return shell.run("kq server start " + String.join(" ", arguments));
    }

    @Test
    void misspeltSettingIsRefusedInTwoLines() {
        Ran outcome = run(Map.of(), "--override", "node.di=0");
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err().lines())
                .hasSize(2)
                .first()
                .asString()
                .isEqualTo(
                        "error: unknown setting 'node.di' in --override (did you mean node.id?)."
                                + " [UNKNOWN_CONFIG]");
    }

    @Test
    void misspeltVariableIsRefused() {
        Ran outcome =
                run(Map.of("KQ_CONF_NODE_IDS", "0"), "--check-config", "--override", "node.id=0");
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("KQ_CONF_NODE_ID?");
    }

    @Test
    void goodSettingsAreCheckedWithoutAWord() {
        Ran outcome = run(Map.of("KQ_CONF_NODE_ID", "0"), "--check-config");
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out() + outcome.err()).isEmpty();
    }

    @Test
    void doubtfulAndRepeatedLinesAreAcceptedWithWarnings() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "rack.id=a\nrack.id=b # west\n");
        Ran outcome =
                run(Map.of("KQ_CONF_NODE_ID", "0"), "--check-config", "--config", file.toString());
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.err())
                .contains("[DUPLICATE_CONFIG]", "line 2: rack.id is read as 'b # west'");
    }

    @Test
    void kafkasFileIsTranslatedOnStandardOutput() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "offsets.retention.minutes=720\n");
        Ran outcome = run(Map.of(), "--check-config", "--config", file.toString());
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out().lines()).containsExactly("offsets.retention=720m");
    }

    @Test
    void translationWithAnUnresolvedLineIsRefusedToo() throws IOException {
        Path file = Files.writeString(directory.resolve("f"), "broker.id=1\nssl.provider=FIPS\n");
        Ran first = run(Map.of(), "--check-config", "--config", file.toString());
        Files.writeString(file, first.out());
        Ran second = run(Map.of(), "--check-config", "--config", file.toString());

        for (Ran outcome : List.of(first, second)) {
            assertThat(outcome.exitCode()).isEqualTo(2);
            assertThat(outcome.err()).contains("line 2: ssl.provider", "[UNRESOLVED_CONFIG]");
        }
    }

    @Test
    void directoriesThatAStartCouldNotUseAreFoundByACheckToo() throws IOException {
        Path file = Files.createFile(directory.resolve("no-directory"));
        Map.of("data.dirs", "DATA_DIRECTORY", "logging.directory", "LOG_DIRECTORY")
                .forEach((setting, what) -> {
                    Ran outcome =
                            run(
                                    Map.of("KQ_CONF_NODE_ID", "0"),
                                    "--check-config",
                                    "--override",
                                    setting + "=" + file.resolve("below"));
                    assertThat(outcome.exitCode()).isEqualTo(1);
                    assertThat(outcome.err())
                            .contains("[" + what + "_UNUSABLE]", "next: check " + setting);
                });
    }

    @Test
    void settingsAreShownWithTheirOrigin() {
        Ran outcome =
                run(Map.of("KQ_CONF_NODE_ID", "4"), "--show-config", "--override", "rack.id=a");
        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .contains("node.id=4  # ENVIRONMENT")
                .contains("rack.id=a  # OVERRIDE")
                .contains("num.partitions=1  # DEFAULT");
    }

    @Test
    void aLogThatCannotBeWrittenIsRefusedBeforeAnythingIsMade() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Path data = directory.resolve("data");
        Ran outcome =
                run(
                        Map.of("KQ_CONF_NODE_ID", "0", "KQ_CONF_DATA_DIRS", data.toString()),
                        "--override",
                        "logging.directory=" + file.resolve("logs"));
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err())
                .startsWith("error: the log directory " + file.resolve("logs"))
                .contains("[LOG_DIRECTORY_UNUSABLE]\n  next: check logging.directory");
        assertThat(data).doesNotExist();
    }

    @Test
    void takenPortEndsItWithTheReason() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ran outcome =
                    run(
                            Map.of(),
                            "--override",
                            "node.id=0",
                            "--override",
                            "data.dirs=" + directory.resolve("data"),
                            "--override",
                            "listeners=127.0.0.1:" + taken.getLocalPort(),
                            "--override",
                            "node.listener=127.0.0.1:0",
                            "--override",
                            "logging.level=error");
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.out()).isEmpty();
            assertThat(outcome.err())
                    .isEqualTo(
                            "error: port "
                                    + taken.getLocalPort()
                                    + " on 127.0.0.1 is taken by another process."
                                    + " [ADDRESS_IN_USE]\n"
                                    + "  next: stop it, or set listeners to another port\n");
        }
    }

    /** Also where the log is in a file that nobody reads at a start. */
    @Test
    void aNodeThatTrustsItsNetworkSaysSoOnStandardError() {
        try (NodeProcess node = alone(Map.of("security.insecure", "true"))) {
            node.start();
            node.awaitReady();
            assertThat(node.errors())
                    .startsWith("warning: security.insecure=true: anyone who can reach")
                    .contains(" [INSECURE_LISTENER]\n  next: ");
        }
    }

    @Test
    void runsUntilItIsStoppedAndSaysWhereItListens() throws IOException {
        try (NodeProcess node = alone(Map.of())) {
            node.start();
            node.awaitReady();
            assertThat(node.output())
                    .matches("kq node 0 ready cluster=[\\w-]{22} client=127\\.0\\.0\\.1:\\d+\n");
            assertThat(node.dataDirectory().resolve("running.properties"))
                    .content()
                    .contains("client=127.0.0.1:")
                    .contains("pid=");
            assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
            assertThat(node.errors()).isEmpty();
            assertThat(node.dataDirectory().resolve("running.properties")).doesNotExist();
            assertThat(node.log()).contains("Stopped");
        }
    }

    private NodeProcess alone(Map<String, String> settings) {
        return Cluster.prepare(directory, 1, settings).node(0);
    }

    @Test
    void kafkasVolumeIsRefusedUntouched() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("meta.properties"), "version=1\nnode.id=1\ncluster.id=a\n");
        Files.createFile(data.resolve("bootstrap.checkpoint"));

        Ran outcome = run(Map.of("KQ_KAFKA_ENV", "true", "KAFKA_LOG_DIRS", data.toString()));

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("has Kafka's data");
        assertThat(data.toFile().list()).hasSize(2);
    }
}
