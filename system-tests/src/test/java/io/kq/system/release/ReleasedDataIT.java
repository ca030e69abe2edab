package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kq.log.LogConfig;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.runtime.ManualClock;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node opens data that a release wrote, and every command prints at least what it printed with
 * the release. {@code system-tests/release/write-data.sh} writes the archives and describes them.
 */
@Tag("heavy")
class ReleasedDataIT {

    @TempDir private Path directory;

    private Cluster cluster;
    private NodeProcess node;
    private EmbeddedCli kq;

    static Stream<String> releases() {
        return Stream.of("8bd07945", "69bc52e2", "183cc229", "fd154c69", "23a0b86b8");
    }

    static Stream<Arguments> states() {
        return releases()
                .flatMap(release ->
                        Stream.of(
                                Arguments.of(release, "stopped"), Arguments.of(release, "killed")));
    }

    @BeforeEach
    void prepare() {
        cluster = Cluster.prepare(directory.resolve("cluster"), 1);
        node = cluster.node(0);
        kq = EmbeddedCli.against(cluster);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("states")
    void nodeServesEverythingThatTheReleaseStored(String release, String state) throws IOException {
        ReleasedState released = unpack(release, state);
        startAndAwaitHealthy();
        released.assertOutputs(kq, command -> true);
        assertBrokerOverrideAndNewWrites();
        boolean isOn = release.equals("23a0b86b8");
        assertThat(kq.output("configs", "--describe", "--broker=0", "--all"))
                .as("an upgraded cluster keeps the defaults of its release")
                .contains("disk.stall.fencing.enable=" + isOn, "disk.slow.demotion.enable=" + isOn);
        assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
        kq.output("inspect", node.dataDirectory().toString(), "--verify");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void backupOfTheReleaseRestoresLostMetadata(String release) throws IOException {
        ReleasedState released = unpack(release, "killed");
        FileTrees.delete(node.dataDirectory().resolve("raft"));
        node.writeConfigFile();
        Ran restored =
                Shell.in(released.directory())
                        .run(
                                "kq server restore kq.backup --execute --config '%s'"
                                        .formatted(node.configFile()));
        assertThat(restored.exitCode()).as(restored.err()).isZero();
        startAndAwaitHealthy();
        // A restored cluster has a new id.
        released.assertOutputs(kq, command -> !command.startsWith("cluster id"));
        assertBrokerOverrideAndNewWrites();
    }

    /**
     * On the log store itself, with the clock set back to when the data was written: a node would
     * expire these producers, as it does all that were silent for a day.
     */
    @ParameterizedTest
    @MethodSource("states")
    void retriesOfTheReleasesProducersAreRecognizedAsDuplicates(String release, String state)
            throws IOException {
        unpack(release, state);
        String data = node.dataDirectory().toString();
        List<JsonObject> lines =
                kq.jsonLines("inspect", data, "--topic=codecs", "--partition=0", "-o", "jsonl");
        UUID topicId =
                UUID.fromString(ofKind(lines, "partition").get(0).get("topicId").getAsString());
        List<BatchBytes> retries = lastBatchOfEachProducer(ofKind(lines, "segment"));
        assertThat(retries).extracting(batch -> batch.header().codecId()).contains(0, 1, 2, 3, 4);

        ManualClock clock = new ManualClock();
        long writtenAt = retries.get(0).header().maxTimestamp();
        clock.advance(Duration.ofMillis(writtenAt - clock.epochMillis()));
        List<Throwable> faults = new CopyOnWriteArrayList<>();
        try (LogStore store =
                LogStore.open(
                        node.dataDirectory(),
                        LogStoreConfig.defaults(),
                        clock,
                        (where, cause) -> faults.add(cause))) {
            PartitionLog log =
                    store.open(new TopicIdPartition(topicId, 0), "codecs", LogConfig.defaults());
            for (BatchBytes retry : retries) {
                RecordBatchHeader sent = retry.header();
                assertThat(log.append(retry, log.lastLeaderEpoch(), writtenAt))
                        .isEqualTo(
                                new PartitionLog.AppendOutcome(
                                        sent.baseOffset(), sent.nextOffset(), true));
            }
        }
        assertThat(faults).isEmpty();
    }

    private static List<JsonObject> ofKind(List<JsonObject> lines, String kind) {
        return lines.stream().filter(line -> line.get("kind").getAsString().equals(kind)).toList();
    }

    private static List<BatchBytes> lastBatchOfEachProducer(List<JsonObject> segments)
            throws IOException {
        List<BatchBytes> last = new ArrayList<>();
        for (JsonObject segment : segments) {
            byte[] bytes = Files.readAllBytes(Path.of(segment.get("file").getAsString()));
            for (BatchBytes batch : BatchBytes.split(ByteBuffer.wrap(bytes))) {
                last.removeIf(other -> other.header().producerId() == batch.header().producerId());
                last.add(batch);
            }
        }
        return last;
    }

    private ReleasedState unpack(String release, String state) throws IOException {
        ReleasedState released = ReleasedState.unpack(release, state, directory);
        released.copyData("data", node);
        return released;
    }

    private void startAndAwaitHealthy() {
        node.start();
        node.awaitReady();
        eventually("HEALTHY", () -> kq.run(List.of("cluster", "health"), "").exitCode() == 0);
    }

    private void assertBrokerOverrideAndNewWrites() {
        assertThat(kq.output("configs", "--describe", "--broker=0"))
                .contains("DYNAMIC_BROKER_CONFIG:replication.catchup.rate=10MiB");
        Ran produced = kq.run(List.of("produce", "--topic=trimmed"), "after the upgrade\n");
        assertThat(produced.exitCode()).as(produced.err()).isZero();
        assertThat(
                        kq.output(
                                "consume",
                                "--topic=trimmed",
                                "--partition=0",
                                "--offset=150",
                                "--until-end"))
                .isEqualTo("after the upgrade\n");
    }
}
