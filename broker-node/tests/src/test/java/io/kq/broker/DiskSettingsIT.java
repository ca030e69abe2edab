package io.kq.broker;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.DiskKeys;
import io.kq.broker.disk.SyncProbe;
import io.kq.broker.kafka.testing.KafkaCluster;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The settings for stalled and slow disks take effect at runtime. A named pipe replaces one node's
 * probe file, so each probe waits until the test reads it.
 */
@Tag("slow")
class DiskSettingsIT {

    private static final String TOPIC = "t";
    private static final int FOLLOWER = 1;
    private static final int SICK_NODE = 2;

    /** Far above the other nodes' probes, also on a busy machine. */
    private static final Duration SLOW_PROBE = Duration.ofSeconds(3);

    private final ScheduledExecutorService slowDisk = Threads.scheduler("slow-disk");
    private KafkaCluster cluster;
    private Admin admin;
    private Path probe;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = KafkaCluster.start(directory, 3, "disk.stall.timeout=10m");
        admin = cluster.admin();
        admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(0, FOLLOWER, SICK_NODE)))))
                .all()
                .get();
        eventually("a full ISR", this::isInSync);

        probe = directory.resolve("node-" + SICK_NODE).resolve(SyncProbe.FILE_NAME);
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Files.move(pipe, probe, StandardCopyOption.ATOMIC_MOVE);
    }

    @AfterEach
    void stop() throws Exception {
        slowDisk.shutdown();
        assertThat(slowDisk.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        // Opening both ends releases a waiting probe.
        RandomAccessFile pipe = new RandomAccessFile(probe.toFile(), "rw");
        try (pipe) {
            Files.delete(probe);
        }
        admin.close();
        cluster.close();
    }

    @Test
    void aShorterTimeoutFencesTheNodeAndItReturnsWithoutFencing() throws Exception {
        set(DiskKeys.STALL_TIMEOUT, "3s");

        eventually("the stall is reported", () -> findings().contains("directory_stalled"));
        eventually("the node has left the ISR", () -> !isInSync());

        set(DiskKeys.STALL_FENCING, "false");

        eventually("the node is back", this::isInSync);
    }

    @Test
    void aSlowNodeStandsInForAStoppingOneAndReturnsWithoutDemotion() throws Exception {
        var _ =
                slowDisk.scheduleWithFixedDelay(
                        this::completeProbe, 0, SLOW_PROBE.toMillis(), TimeUnit.MILLISECONDS);
        eventually("the node has left the ISR", Duration.ofMinutes(3), () -> !isInSync());
        eventually("the disk is reported", () -> findings().contains("directory_slow"));

        stopAFollowerWhileWriting();
        cluster.startNode(FOLLOWER);
        eventually("the node has left the ISR again", () -> !isInSync());

        set(DiskKeys.SLOW_DEMOTION, "false");

        eventually("the node is back", this::isInSync);
    }

    /** Without retries, so that a single rejected write fails the test. */
    private void stopAFollowerWhileWriting() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer =
                cluster.producer(
                        Map.of("retries", "0", "enable.idempotence", "false", "linger.ms", "0"))) {
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(TOPIC, new byte[1]);
            producer.send(record).get();
            CompletableFuture<Void> stopped =
                    CompletableFuture.runAsync(() -> cluster.stopNode(FOLLOWER));
            try {
                while (!stopped.isDone()) {
                    producer.send(record).get();
                }
            } finally {
                stopped.join();
            }
            producer.send(record).get();
        }
    }

    private void completeProbe() {
        try {
            Files.readAllBytes(probe);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isInSync() throws Exception {
        return admin.describeTopics(List.of(TOPIC)).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().get(0).isr().stream())
                .map(Node::id)
                .anyMatch(id -> id == SICK_NODE);
    }

    private List<String> findings() {
        try (KqAdmin health = KqAdmin.open(ClientConfig.of(cluster.bootstrapServers()))) {
            return health.healthReport().join().findings().stream()
                    .map(finding -> finding.code())
                    .toList();
        }
    }

    private void set(ConfigKey<?> key, String value) throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(key.name(), value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(change)))
                .all()
                .get();
    }
}
