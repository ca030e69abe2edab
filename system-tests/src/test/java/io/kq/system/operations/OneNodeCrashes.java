package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Window;
import io.kq.system.operations.load.Repeater;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** Kills and power cuts of a node without replicas, while a producer writes. */
final class OneNodeCrashes {
    private static final int KILLS = 5;
    private static final int FSYNC_POWER_CUTS = 3;
    private static final int OS_POWER_CUTS = 2;

    /** With {@code flush=os} logs are synced every 30 s, which takes a moment. */
    private static final Duration SYNCED_AFTER = Duration.ofSeconds(33);

    private OneNodeCrashes() {}

    /** One producer outlives all kills, and each of its lines is stored once. */
    static void kill(OneNode node) {
        node.process().set("log.segment.bytes", "4MiB");
        LinePartition lines = node.startIn(node.process().dataDirectory());
        try (Window producer = node.shell().open("kq produce --topic " + OneNode.TOPIC);
                Repeater input = new Repeater()) {
            input.every(Duration.ofMillis(40), "input", () -> producer.type(lines.nextLines(200)));
            for (int i = 0; i < KILLS; i++) {
                long before = storedBytes(node);
                eventually("the log grows", TIMEOUT, () -> storedBytes(node) > before);
                holdBriefly(node);
                node.killAndRestart();
            }
            input.finish();
            producer.endInput();
            assertThat(producer.awaitEnd()).as(producer.err()).isZero();
        }
        lines.assertHasAllLines();
        node.stopAndVerify();
    }

    private static long storedBytes(OneNode node) {
        return OneNode.segments(node.process().dataDirectory()).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    static void cutPowerWithFsync(OneNode node) throws IOException {
        LoopDisk disk = node.mountLoopDisk();
        node.process().set("flush", "fsync");
        node.process().set("log.segment.bytes", "4MiB");
        LinePartition lines = node.startIn(node.mountedDirectory());
        for (int i = 0; i < FSYNC_POWER_CUTS; i++) {
            try (Repeater producer = startProducer(lines, 2000, Duration.ZERO)) {
                lines.assertReaches(cutPower(node, disk, lines, producer));
            }
        }
        node.stopAndVerify();
    }

    /** Recent lines are lost, but no older ones, and the node logs its recovery. */
    static void cutPowerWithoutFsync(OneNode node) throws IOException {
        LoopDisk disk = node.mountLoopDisk();
        // The first round fills no segment, so only the periodic sync protects its lines.
        node.process().set("log.segment.bytes", "4MiB");
        LinePartition lines = node.startIn(node.mountedDirectory());
        int lost = 0;
        for (int i = 0; i < OS_POWER_CUTS; i++) {
            try (Repeater producer = startProducer(lines, 200, Duration.ofMillis(400))) {
                int old = lines.acknowledged();
                Host.hold(SYNCED_AFTER);
                int logged = node.process().log().length();
                int acknowledged = cutPower(node, disk, lines, producer);

                int end = lines.consumeSurvivors();
                assertThat(end).as("the end offset").isGreaterThanOrEqualTo(old);
                assertThat(node.process().log().substring(logged))
                        .containsAnyOf("Recovered log", "Truncated torn tail");
                lost += Math.max(0, acknowledged - end);
            }
        }
        assertThat(lost).as("acknowledged lines that the power cuts lost").isPositive();
        node.stopAndVerify();
    }

    /** Returns after its first acknowledgement. It stops at a failure, so as to leave no gap. */
    private static Repeater startProducer(LinePartition lines, int count, Duration pause) {
        int before = lines.acknowledged();
        Repeater producer = new Repeater();
        producer.every(
                pause,
                "producer",
                () -> {
                    if (lines.tryProduce(count).exitCode() != 0) {
                        producer.close();
                    }
                });
        eventually("lines are acknowledged", TIMEOUT, () -> lines.acknowledged() > before);
        return producer;
    }

    /** Restarts the node, and returns the offset that was acknowledged before the cut. */
    private static int cutPower(OneNode node, LoopDisk disk, LinePartition lines, Repeater producer)
            throws IOException {
        holdBriefly(node);
        Path unsynced =
                Files.writeString(
                        Files.createTempFile(node.mountPoint(), "unsynced", ""),
                        "lost",
                        StandardOpenOption.APPEND);
        // Frozen first: a machine without power does not see its disk fail.
        node.process().pause();
        producer.close();
        eventually("the node is stopped", node.process()::isPaused);
        disk.cutPower();
        node.process().kill();
        producer.finish();
        disk.restorePower();
        assertThat(unsynced.toFile().length()).as("unsynced bytes that survived").isZero();
        node.start();
        return lines.acknowledged();
    }

    private static void holdBriefly(OneNode node) {
        Host.hold(Duration.ofMillis(node.random().nextInt(200, 1200)));
    }
}
