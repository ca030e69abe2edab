package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands on a tiered topic with three records, of which the last is also local. */
@Tag("rotation")
class TierCommandsIT {

    private static final String TOPIC = "click-events";
    private static final List<String> RECORDS =
            Stream.of("a", "b", "c").map(letter -> letter.repeat(3000) + "\n").toList();

    private static Path store;
    private static Cluster cluster;
    private static EmbeddedCli kq;

    @BeforeAll
    static void upload(@TempDir Path directory) throws IOException {
        store = Files.createDirectory(directory.resolve("store"));
        Map<String, String> settings =
                Map.of(
                        "remote.storage.url", store.toUri().toString(),
                        "remote.upload.interval", "100ms",
                        "log.retention.check.interval.ms", "100ms");
        cluster = Cluster.prepare(directory, 1, settings);
        cluster.startDeadNodes();
        kq = EmbeddedCli.against(cluster);
        output("topics --create --partitions 1 --topic untiered");
        output(
                "topics --create --partitions 1 --config remote.storage.enable=true"
                        + " --config segment.bytes=4096 --config local.retention.bytes=1 --topic "
                        + TOPIC);
        for (int i = 0; i < RECORDS.size(); i++) {
            assertThat(kq.run(List.of("produce", "-t", TOPIC), RECORDS.get(i)).exitCode()).isZero();
            // So each record has an object of its own.
            awaitDescription("RemoteEndOffset: " + (i + 1));
        }
        awaitDescription("LocalStartOffset: 2");
    }

    private static void awaitDescription(String part) {
        String describe = "topics --describe -o wide --topic " + TOPIC;
        eventually(part, () -> run(describe).out().contains(part));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "earliest-local, 2",
        "-4, 2",
        "latest-tiered, 2",
        "-5, 2",
        "earliest-pending-upload, 3",
        "-6, 3"
    })
    void offsetsTakesTheTimesOfKafkasTool(String time, long offset) {
        assertThat(output("offsets --topic " + TOPIC + " --time " + time))
                .isEqualTo(TOPIC + ":0:" + offset + "\n");
    }

    @Test
    void anUntieredTopicHasOnlyALocalStart() {
        assertThat(output("offsets -t untiered --time earliest-local")).isEqualTo("untiered:0:0\n");
        assertThat(output("offsets -t untiered --time latest-tiered")).isEmpty();
        assertThat(output("offsets -t untiered --time earliest-pending-upload")).isEmpty();
    }

    @Test
    void aRefusalToTurnTieringOffDoesNotSuggestIt() {
        Ran refused = run("configs --alter --delete-config remote.storage.enable --topic " + TOPIC);

        assertThat(refused.err())
                .contains("remote.log.delete.on.disable=true")
                .doesNotContain("remote.storage.enable=false");
    }

    @Test
    void theCommandsThatSkipAMissingObjectWorkAsShown() throws IOException {
        deleteFirstObject();
        assertThat(run("offsets --time 1 --topic " + TOPIC).err())
                .as("no consumer is at the damage, so none may be moved past it")
                .contains("at offset 1")
                .doesNotContain("--execute");
        String consume = "consume --group readers --from-beginning --until-end --topic " + TOPIC;
        Ran failed = run(consume);
        assertThat(failed.exitCode()).isEqualTo(1);
        String rest = RECORDS.get(1) + RECORDS.get(2);

        assertThat(output(hint(failed, "consume") + " --until-end")).isEqualTo(rest);

        output(hint(failed, "groups"));
        assertThat(output(consume)).isEqualTo(rest);
    }

    private static void deleteFirstObject() {
        // The walk fails if a manifest is deleted meanwhile.
        eventually(
                "the first object is deleted",
                () -> {
                    try (Stream<Path> files = Files.walk(store)) {
                        return Files.deleteIfExists(
                                files.filter(file -> file.toString().matches(".*/0{20}-.*batches"))
                                        .findAny()
                                        .orElseThrow());
                    }
                });
    }

    /** The arguments of the hint that shows this command. */
    private static String hint(Ran failed, String command) {
        List<String> hints =
                failed.err().lines().filter(line -> line.contains(": kq " + command)).toList();
        assertThat(hints).as(failed.err()).hasSize(1);
        return hints.get(0).replaceFirst(".*: kq ", "");
    }

    private static Ran run(String line) {
        return kq.run(List.of(line.split(" ", -1)), "");
    }

    private static String output(String line) {
        return kq.output(line.split(" ", -1));
    }
}
