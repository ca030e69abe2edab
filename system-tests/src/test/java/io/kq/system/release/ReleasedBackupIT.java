package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node of a release with the continuous backup was killed, and this version takes over, with or
 * without its disk. {@code write-backed-up-data.sh} and {@code write-deleted-data.sh} in {@code
 * system-tests/release} describe the states.
 */
@Tag("slow")
class ReleasedBackupIT {

    @TempDir private Path directory;

    private Cluster cluster;
    private Cluster source;
    private NodeProcess node;
    private EmbeddedCli kq;

    @BeforeEach
    void prepare() throws IOException {
        source = Cluster.prepare(directory.resolve("source"), 1);
        cluster = Cluster.prepare(directory.resolve("cluster"), 1);
        node = cluster.node(0);
        kq = EmbeddedCli.against(cluster);
        Path mirrors = Files.createDirectory(directory.resolve("mirrors"));
        for (String mirror : List.of("active", "promoted")) {
            Files.writeString(
                    mirrors.resolve(mirror + ".properties"),
                    "bootstrap.servers=" + source.bootstrap());
        }
        node.set("mirror.config.dir", mirrors.toString());
    }

    @AfterEach
    void stop() {
        try {
            cluster.close();
        } finally {
            source.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd154c69", "23a0b86b8"})
    void jobsMirrorsAndUserGroupsContinueWhereTheReleaseStopped(String release) throws IOException {
        ReleasedState released = unpack(release, "backed-up");
        released.copyData("data", node);
        startWithSource(released);

        released.assertOutputs(kq, command -> true);
        assertThat(records("events")).hasSize(150);
        assertThat(work(4))
                .containsSubsequence("due", "behind-due")
                .containsSubsequence("second", "third");
        assertDistantJobBlocksItsKey();
        assertOnlyTheActiveMirrorCopies();

        lines("cluster upgrade --no-input");
        lines("mirror promote active --no-input");
        assertThat(produce(kq, "active", "local").exitCode()).isZero();
        assertOnlyMembersOfTheGroupRead();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd154c69", "23a0b86b8"})
    void clusterIsRestoredToAnEarlierPointOfTheRelease(String release) throws IOException {
        ReleasedState released = unpack(release, "backed-up");
        String time = Files.readString(released.directory().resolve("earlier-point.txt")).strip();
        node.writeConfigFile();
        // Without --force, the command watches the former owner's heartbeat for 30 s.
        Ran restored =
                Shell.in(directory)
                        .run(
                                "kq server restore --from-bucket --execute --force --at %s --config '%s'"
                                        .formatted(time, node.configFile()));
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        startWithSource(released);

        released.assertOutputs(kq, command -> !command.startsWith("cluster id"));
        assertThat(records("events")).hasSize(100);
        // A point of 0.4.0 has only a queue's start offset, so the job accepted beyond it runs
        // again.
        List<String> ordered =
                release.equals("fd154c69")
                        ? List.of("accepted", "second", "third")
                        : List.of("second", "third");
        assertThat(work(2 + ordered.size()))
                .containsSubsequence("due", "behind-due")
                .containsSubsequence(ordered);
        assertDistantJobBlocksItsKey();
        assertOnlyTheActiveMirrorCopies();
        // Its retention starts again in a restored cluster.
        assertDeletedTopicIsRestored();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd154c69", "23a0b86b8"})
    void topicThatTheReleaseDeletedIsRestored(String release) throws IOException {
        ReleasedState released = unpack(release, "deleted");
        released.copyData("data", node);
        startAndAwaitHealthy();

        released.assertOutputs(kq, command -> true);
        assertDeletedTopicIsRestored();
    }

    private void assertDistantJobBlocksItsKey() {
        assertThat(produce(kq, "jobs", "new").exitCode()).isZero();
        assertThat(work(1)).containsExactly("new");
        JsonObject queue =
                kq.jsonLines("groups", "--describe", "--group=workers", "-o", "jsonl")
                        .get(0)
                        .getAsJsonArray("partitions")
                        .get(0)
                        .getAsJsonObject();
        assertThat(queue.get("scheduled").getAsInt()).isOne();
        assertThat(queue.get("blocked").getAsInt()).isOne();
    }

    private void assertOnlyTheActiveMirrorCopies() {
        EmbeddedCli onSource = EmbeddedCli.against(source);
        assertThat(produce(onSource, "active", "copied").exitCode()).isZero();
        eventually("the mirror copies the record", () -> records("active").contains("copied"));
        assertThat(records("active")).hasSize(31);
        lines("mirror verify active");
        assertThat(produce(kq, "active", "local").err()).contains("read-only");

        assertThat(produce(kq, "promoted", "local").exitCode()).isZero();
        assertThat(records("promoted")).hasSize(41).endsWith("local");
    }

    private void assertDeletedTopicIsRestored() {
        lines("topics restore deleted");
        assertThat(records("deleted"))
                .isEqualTo(IntStream.rangeClosed(1, 20).mapToObj(Integer::toString).toList());
    }

    private void assertOnlyMembersOfTheGroupRead() throws IOException {
        assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
        node.start(
                Map.of(
                        "auth.password.enabled", "true",
                        "authorization.enabled", "true",
                        "super.users", "User:admin"));
        node.awaitReady();
        Ran member = readEventsAs("carol");
        assertThat(member.out()).as(member.err()).hasLineCount(150);
        assertThat(readEventsAs("dave").err()).contains("User:dave may not see it");
    }

    private Ran readEventsAs(String user) throws IOException {
        Files.writeString(directory.resolve("password"), user + "-secret");
        String consume = "KQ_PASSWORD_FILE=password kq consume events --from-beginning --until-end";
        return Shell.in(directory).against(cluster).run("KQ_USER=" + user + " " + consume);
    }

    private ReleasedState unpack(String release, String state) throws IOException {
        ReleasedState released = ReleasedState.unpack(release, state, directory);
        node.set("remote.storage.url", released.directory().resolve("bucket").toUri().toString());
        node.set("remote.upload.interval", "200ms");
        return released;
    }

    private void startWithSource(ReleasedState released) throws IOException {
        released.copyData("source", source.node(0));
        source.startDeadNodes();
        startAndAwaitHealthy();
    }

    private void startAndAwaitHealthy() {
        cluster.startDeadNodes();
        eventually("HEALTHY", () -> kq.run(List.of("cluster", "health"), "").exitCode() == 0);
    }

    private static Ran produce(EmbeddedCli cli, String topic, String value) {
        return cli.run(List.of("produce", topic), value + "\n");
    }

    private List<String> work(int jobs) {
        return lines(
                "consume jobs --group workers --share --timeout-ms 60000 --max-messages " + jobs);
    }

    private List<String> records(String topic) {
        return lines("consume " + topic + " --from-beginning --until-end");
    }

    private List<String> lines(String command) {
        return kq.output(command.split(" ", -1)).lines().toList();
    }
}
