package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ConfigResource;
import io.kq.protocol.TopicPartition;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A group gets its delay after the backup, so only the data directories know that its records are
 * jobs. They are on node 1, and node 0 bootstraps the restored cluster.
 */
@Tag("slow")
class RestoredHoldsIT {
    private static final String TOPIC = "jobs";
    private static final String GROUP = "workers";
    private static final String DELAY = "share.delivery.delay.ms";
    private static final List<Integer> NODES = List.of(0, 1);

    @TempDir private Path directory;
    private KafkaCluster cluster;
    private int probeCount;

    @BeforeEach
    void start() throws Exception {
        List<String> settings =
                List.of(
                        "log.retention.check.interval.ms=100",
                        "share.coordinator.state.topic.num.partitions=1");
        cluster = KafkaCluster.start(directory, NODES.size(), 1, id -> settings);
        create(TOPIC, 100);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aGroupOfTheBackupHoldsItsJobsUntilItHasFinishedThem() throws Exception {
        setOffset(GROUP, 0);

        loseTheDelayInARestore();

        assertThat(startAfterRetention()).isZero();
        awaitHold("share_group");
        setOffset(GROUP, 1);
        eventually("the deletion", () -> start(TOPIC) == 1);
    }

    /** Neither another group nor a worker that starts at the end may end the hold. */
    @Test
    void theJobsOfAGroupThatTheBackupLacksWaitForAResetOfItsOffsets() throws Exception {
        setOffset("others", 0);
        delay("others");

        loseTheDelayInARestore();

        setOffset("others", 1);
        startWorker();
        assertThat(startAfterRetention()).isZero();
        awaitHold("unclaimed_jobs");

        eventually(
                "the reset of the empty group",
                () -> {
                    setOffset(GROUP, 0);
                    return true;
                });
        awaitHold("share_group");
        assertThat(start(TOPIC)).isZero();
    }

    @Test
    void anOperatorCanGiveTheJobsUp() throws Exception {
        loseTheDelayInARestore();
        assertThat(startAfterRetention()).isZero();
        awaitHold("unclaimed_jobs");

        try (KqAdmin admin = admin()) {
            eventually(
                    "the hold names the reset",
                    () ->
                            admin.describeHolds(TOPIC)
                                    .join()
                                    .toString()
                                    .contains("'workers' to the earliest"));
        }

        configure(ConfigResource.topic(TOPIC), "share.retention.holders", "none");

        eventually("the deletion", () -> start(TOPIC) == 1);
    }

    @Test
    void theRestoreSaysIfItsBackupHasTheHoldOff() throws Exception {
        String hold = "share.retention.hold.ms";
        configure(ConfigResource.topic(TOPIC), hold, "-1");
        String file = backUp();
        configure(ConfigResource.topic(TOPIC), hold, "3600000");
        delayAJob();
        cluster.stopWithoutDraining(NODES);

        assertThat(command(1, "server", "restore", file))
                .contains("cannot keep the jobs of share group 'workers' in topic 'jobs'");
    }

    /** No retention check sees the job before the restore, because it has not expired. */
    @ParameterizedTest
    @ValueSource(strings = {"delay", "reset", "worker"})
    void aHoldSurvivesARestoreThatFollowsItsLastStepAtOnce(String last) throws Exception {
        String file = backUp();
        configure(ConfigResource.topic(TOPIC), "retention.ms", "3600000");
        switch (last) {
            case "delay" -> {
                setOffset(GROUP, 0);
                delay(GROUP);
            }
            case "reset" -> {
                delay(GROUP);
                setOffset(GROUP, 0);
            }
            default -> {
                delay(GROUP);
                append(TOPIC);
                startWorker();
            }
        }
        cluster.awaitApplied();
        append(TOPIC);

        restore(file);

        cluster.startNodes(NODES);
        assertThat(startAfterRetention()).isZero();
    }

    @Test
    void aNodeDoesNotStartWithoutTheHoldsThatARestoreHasKept() throws Exception {
        String backup = backUp();
        delayAJob();
        restore(backup);
        Path kept = cluster.dataDirectory(1).resolve("seen-metadata.former");
        String intact = Files.readString(kept);
        Files.writeString(kept, intact.replace(GROUP, "w0rkers"));

        assertThatThrownBy(() -> cluster.startNodes(List.of(1)))
                .hasStackTraceContaining(kept + " is damaged");

        Files.writeString(kept, intact);
        cluster.startNodes(NODES);
        assertThat(startAfterRetention()).isZero();
    }

    @Test
    void theRestoreRefusesIfItCannotTellWhichHoldsTheNodeHasSeen() throws Exception {
        String backup = backUp();
        delayAJob();
        cluster.stopWithoutDraining(NODES);
        Path seen = cluster.dataDirectory(1).resolve("seen-metadata");
        Files.writeString(seen, Files.readString(seen).replace(GROUP, "w0rkers"));

        assertThatThrownBy(() -> command(1, "server", "restore", backup, "--execute"))
                .hasMessageContaining(seen + " is damaged");

        Files.delete(seen);
        assertThat(command(1, "server", "restore", backup, "--execute")).doesNotContain("jobs of");
    }

    private String backUp() {
        String file = directory.resolve("old.backup").toString();
        cluster.stopWithoutDraining(NODES);
        command(0, "server", "backup", file);
        cluster.startNodes(NODES);
        return file;
    }

    private void delayAJob() throws Exception {
        setOffset(GROUP, 0);
        delay(GROUP);
        append(TOPIC);
        assertThat(startAfterRetention()).as("before the restore").isZero();
    }

    private void loseTheDelayInARestore() throws Exception {
        String file = backUp();
        delayAJob();
        restore(file);
        cluster.startNodes(NODES);
    }

    private void restore(String file) throws Exception {
        cluster.stopWithoutDraining(NODES);
        Files.move(cluster.dataDirectory(0).resolve("raft"), directory.resolve("lost"));
        command(0, "server", "restore", file, "--execute");
        assertThat(command(1, "server", "restore", file, "--execute"))
                .contains("keeps the jobs of share group 'workers' in topic 'jobs'");
    }

    private void delay(String group) {
        configure(ConfigResource.group(group), DELAY, "3600000");
        cluster.awaitApplied();
    }

    private void configure(ConfigResource resource, String key, String value) {
        try (KqAdmin admin = admin()) {
            admin.alterConfigs(resource, Map.of(key, Optional.of(value)), false).join();
        }
    }

    private void setOffset(String group, long offset) {
        try (KqAdmin admin = admin()) {
            admin.shareGroups()
                    .setOffsets(group, Map.of(new TopicPartition(TOPIC, 0), offset), false)
                    .join();
        }
    }

    private void startWorker() {
        Properties properties = cluster.clientProperties();
        properties.put("group.id", GROUP);
        var bytes = new ByteArrayDeserializer();
        try (var worker = new KafkaShareConsumer<>(properties, bytes, bytes)) {
            worker.subscribe(List.of(TOPIC));
            eventually(
                    "the worker's start",
                    () -> {
                        worker.poll(Duration.ofMillis(100));
                        return hasStarted();
                    });
        }
    }

    private boolean hasStarted() throws Exception {
        try (Admin admin = cluster.admin()) {
            var all = new ListShareGroupOffsetsSpec();
            return admin
                    .listShareGroupOffsets(Map.of(GROUP, all))
                    .partitionsToOffsetInfo(GROUP)
                    .get()
                    .values()
                    .stream()
                    .anyMatch(info -> info != null && info.startOffset() == 1);
        }
    }

    private void awaitHold(String kind) {
        try (KqAdmin admin = admin()) {
            eventually(
                    "a hold of kind " + kind,
                    () ->
                            admin.describeHolds(TOPIC).join().stream()
                                    .anyMatch(hold -> hold.kind().equals(kind)));
        }
    }

    /** The log start offset once retention has emptied a topic that expires later. */
    private long startAfterRetention() throws Exception {
        String later = "later-" + probeCount++;
        create(later, 1_000);
        append(later);
        eventually("retention of another topic", () -> start(later) == 1);
        return start(TOPIC);
    }

    private void create(String topic, long retentionMillis) throws Exception {
        try (Admin admin = cluster.admin()) {
            NewTopic onOne =
                    new NewTopic(topic, Map.of(0, List.of(1)))
                            .configs(Map.of("retention.ms", Long.toString(retentionMillis)));
            admin.createTopics(List.of(onOne)).all().get();
        }
        cluster.awaitApplied();
    }

    private void append(String topic) throws Exception {
        try (var producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>(topic, new byte[1])).get();
        }
    }

    private long start(String topic) throws Exception {
        var partition = new org.apache.kafka.common.TopicPartition(topic, 0);
        try (Admin admin = cluster.admin()) {
            return admin.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
        }
    }

    private KqAdmin admin() {
        return KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()));
    }

    private String command(int nodeId, String... words) {
        NodeConfig config =
                InJvmNode.config(
                        cluster.dataDirectory(nodeId),
                        cluster.settingsOf(nodeId).toArray(String[]::new));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        new OfflineCommands(config, InJvmNode.HOST, out, out).run(Arguments.parse(words));
        return printed.toString(UTF_8);
    }
}
