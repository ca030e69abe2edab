package io.kq.cli.doctor.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportBundleTest {

    private final FakeCluster cluster = new FakeCluster();

    @TempDir private Path directory;
    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("kq-support.zip");
    }

    private CommandRun run(String options) {
        return CommandRun.against(cluster).run("doctor --bundle " + options);
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (InputStream in = Files.newInputStream(file);
                ZipInputStream zip = new ZipInputStream(in)) {
            for (ZipEntry one = zip.getNextEntry(); one != null; one = zip.getNextEntry()) {
                contents.put(
                        one.getName().replaceFirst("^kq-support/", ""),
                        new String(zip.readAllBytes(), UTF_8));
            }
        }
        return contents;
    }

    @Test
    void hasWhatCommandsPrintAndWhatNodesTellOfThemselves() throws IOException {
        cluster.addTopic("trucks", 3);
        CommandRun run = run(file.toString());
        assertThat(run.exitCode()).isZero();
        Map<String, String> contents = contents();
        assertThat(run.out())
                .startsWith("Wrote " + file + ": " + contents.size() + " files, ")
                .contains("\n  missing: nodes/0/metrics.txt (it has no admin.listener)\n");
        assertThat(run.err()).startsWith("It contains no records, keys, passwords or tokens. ");
        assertThat(contents.get("topics.txt"))
                .isEqualTo(CommandRun.against(cluster).run("topics --describe -o wide").out())
                .contains("trucks");
        assertThat(contents.get("doctor.txt")).startsWith("HEALTHY  cluster 7Jq-fake-cluster: ");
        assertThat(contents.get("nodes/0/settings.txt")).contains("node.id=0  # NODE\n");
        assertThat(contents.get("README.txt"))
                .contains("topics.txt               kq topics --describe -o wide\n")
                .endsWith("use journalctl -u kq or kubectl logs)\n");
        try (var files = Files.list(directory)) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void isMadeOfLogsWhereNoNodeAnswers() throws IOException {
        cluster.goDown(
                new RejectedException(
                        ErrorCode.UNREACHABLE,
                        "no broker answered.",
                        true,
                        Map.of("127.0.0.1:9092", "connection refused (2 tries, 1.0 s)")));
        String line = "2026-12-21T04:28:08.806Z INFO  node=0 Ready\n";
        Files.writeString(directory.resolve("kq.log"), line.repeat(60_000));
        CommandRun run = run(file + " --logs " + directory + " --logs " + directory + "/none");
        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .contains("missing: status.txt, quorum.txt, brokers.txt, ")
                .contains("missing: logs/2/kq.log (no such file or directory: ")
                .contains("missing: nodes/ (the list of nodes is unavailable)\n");
        assertThat(contents().get("doctor.txt")).contains("CRITICAL: No node answers: ");
        assertThat(contents().get("logs/1/kq.log"))
                .startsWith(line)
                .hasSizeBetween(1 << 20, 2 << 20);
    }

    @Test
    void neverReplacesAFile() throws IOException {
        Files.writeString(file, "mine");
        CommandRun run = run(file.toString());
        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.err())
                .isEqualTo(
                        "error: "
                                + file
                                + " already exists. [FILE_EXISTS]\n"
                                + "  next: choose another file, or remove this one\n");
        assertThat(file).hasContent("mine");
    }

    @Test
    void saysWhyThereIsNoFile() {
        CommandRun nowhere = run(directory + "/no/kq-support.zip");
        assertThat(nowhere.exitCode()).isEqualTo(1);
        assertThat(nowhere.err())
                .contains("kq-support.zip cannot be written: no such file or directory: ")
                .contains("[FILE_UNUSABLE]\n  next: choose another file\n");
        CommandRun otherKind = run(directory + "/kq-support.tar.gz");
        assertThat(otherKind.exitCode()).isEqualTo(2);
        assertThat(otherKind.err()).contains("name it ").contains("kq-support.tar.gz.zip");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void commandsThatPrintTooMuchAreCutOff() throws IOException {
        BoundedText text = new BoundedText(5, () -> false);
        text.write("abc".getBytes(UTF_8));
        assertThat(text.isCut()).isFalse();
        assertThat(text).satisfies(SupportBundleTest::refusesMore);
        assertThat(text.text()).isEqualTo("abcde");
        assertThat(new BoundedText(5, () -> true)).satisfies(SupportBundleTest::refusesMore);
    }

    private static void refusesMore(BoundedText text) {
        assertThatThrownBy(() -> text.write("def".getBytes(UTF_8))).hasMessage("Stream closed");
        assertThat(text.isCut()).isTrue();
    }
}
