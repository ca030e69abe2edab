package io.kq.system.queues;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that {@code kq topics --describe} prints, exactly as it prints them. */
@Tag("slow")
class HoldReleaseIT {

    private static final String COMPACTED =
            " --config cleanup.policy=compact --config segment.bytes=4096";

    @TempDir private static Path directory;
    private static Cluster cluster;
    private static EmbeddedCli kq;

    @BeforeAll
    static void start() throws IOException {
        Path store = Files.createDirectory(directory.resolve("store"));
        cluster =
                Cluster.prepare(
                        directory,
                        3,
                        Map.of(
                                "remote.storage.url", store.toUri().toString(),
                                "remote.backup.interval", "1h",
                                "log.retention.check.interval.ms", "200",
                                "log.cleaner.backoff.ms", "200",
                                "share.coordinator.state.topic.num.partitions", "1",
                                "coordination.shards", "1"));
        cluster.startInJvmExcept();
        kq = EmbeddedCli.against(cluster);
        run(
                "configs alter --entity-type brokers --entity-default --add-config"
                        + " remote.backup.enable=true");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void releasingTheBackupLetsCompactionRun() {
        run("topics create state -p 1" + COMPACTED);
        for (int i = 0; i < 4; i++) {
            produce("state --key same");
        }
        String command = releaseCommand("state", "backup");
        assertThat(recordCount("state")).isEqualTo(4);

        run(command);

        eventually("compaction", () -> recordCount("state") < 4);
        awaitNoHold("state");
    }

    @Test
    void releasingUnclaimedJobsLetsRetentionRun() {
        run(
                "topics create unclaimed -p 1 --config retention.ms=100 --config"
                        + " remote.backup.enable=false");
        produce("unclaimed --delay 1h");

        run(releaseCommand("unclaimed", "unclaimed_jobs"));

        eventually("retention", () -> recordCount("unclaimed") == 0);
        awaitNoHold("unclaimed");
    }

    @Test
    void releasingAShareGroupLetsRetentionRun() {
        run(
                "topics create claimed -p 1 --config retention.ms=100 --config"
                        + " remote.backup.enable=false");
        run(
                "configs alter --entity-type groups --entity-name workers --add-config"
                        + " share.delivery.delay.ms=0");
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()))) {
            Map<TopicPartition, Long> start = Map.of(new TopicPartition("claimed", 0), 0L);
            admin.shareGroups().setOffsets("workers", start, false).join();
        }
        produce("claimed --delay 1h");

        run(releaseCommand("claimed", "share_group workers"));

        eventually("retention", () -> recordCount("claimed") == 0);
        awaitNoHold("claimed");
    }

    @Test
    void releasingAStoppedReplicaEndsItsHold() {
        run(
                "topics create replicated --replica-assignment 0:1:2 --config"
                        + " remote.backup.enable=false"
                        + COMPACTED);
        produce("replicated --key same");
        cluster.node(2).stop();
        try {
            run(releaseCommand("replicated", "replica 2"));

            awaitNoHold("replicated");
        } finally {
            cluster.node(2).startInJvm();
            cluster.node(2).awaitReady();
        }
    }

    /** Waits for the hold, and returns the arguments of its release command. */
    private static String releaseCommand(String topic, String holder) {
        Pattern printed = Pattern.compile("HeldBy: " + holder + "\t.*?Release: kq ([^\t\n]+)");
        eventually("the hold of " + holder, () -> printed.matcher(describe(topic)).find());
        Matcher command = printed.matcher(describe(topic));
        assertThat(command.find()).isTrue();
        return command.group(1);
    }

    private static void awaitNoHold(String topic) {
        eventually("no hold", () -> !describe(topic).contains("HeldBy"));
    }

    private static String describe(String topic) {
        return run("topics --describe --topic " + topic);
    }

    /** Sends a record that fills a segment. */
    private static void produce(String arguments) {
        var ran =
                kq.run(List.of(("produce " + arguments).split(" ", -1)), "x".repeat(3_000) + "\n");
        assertThat(ran.exitCode()).as(ran.err()).isZero();
    }

    private static long recordCount(String topic) {
        return run("consume " + topic + " --from-beginning --until-end").lines().count();
    }

    private static String run(String command) {
        return kq.output(command.split(" ", -1));
    }
}
