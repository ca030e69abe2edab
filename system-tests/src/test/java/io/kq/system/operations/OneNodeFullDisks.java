package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A full disk below a node without replicas. It is a tmpfs, which fills to the last byte. */
final class OneNodeFullDisks {
    private static final long MIB = 1 << 20;
    private static final int LINES_PER_MIB = 5000;

    private OneNodeFullDisks() {}

    /** At {@code disk.reserve} the node still creates topics, stops cleanly and starts. */
    static void reachReserve(OneNode node) {
        mount(node, 96);
        node.process().set("disk.reserve", "16MiB");
        node.process().set("log.segment.bytes", "8MiB");
        LinePartition lines = node.startIn(node.mountedDirectory());
        leaveFree(node, 32 * MIB);
        produceUntilFull(node, lines);
        assertThat(freeBytes(node)).isGreaterThan(12 * MIB);
        node.kq().output("topics", "--create", "--topic=other", "--partitions=1");
        node.process().stop();
        assertThat(node.mountedDirectory().resolve("clean-shutdown")).exists();
        node.start();
        lines.assertHasAcknowledgedLines();

        onDisk(node, "rm \"$disk/filler\"");
        assertResumes(node, lines);
    }

    /** Without a reserve a write ends within a batch. The other data directory goes on. */
    static void runOutOfSpace(OneNode node) {
        OneNode.TwoDisks disks = startWithoutReserve(node);
        leaveFree(node, 3 * MIB + 12_345);
        produceUntilFull(node, disks.faulty());
        disks.intact().produce(10 * LINES_PER_MIB);
        disks.intact().assertHasAllLines();

        onDisk(node, "rm \"$disk/filler\"");
        assertResumes(node, disks.faulty());
    }

    static void freeByRetention(OneNode node) {
        node.process().set("log.retention.check.interval.ms", "1s");
        LinePartition lines = fillCompletely(node);

        node.kq()
                .output(
                        "configs",
                        "--alter",
                        "--topic=" + OneNode.TOPIC,
                        "--add-config=retention.bytes=" + 4 * MIB);

        eventually("retention deletes records", TIMEOUT, () -> lines.refreshStartOffset() > 0);
        assertThat(lines.refreshStartOffset()).isLessThan(lines.acknowledged());
        assertResumes(node, lines);
    }

    static void freeByDeletion(OneNode node) throws IOException {
        LinePartition lines = fillCompletely(node);
        int half = lines.acknowledged() / 2;
        Path request =
                Files.writeString(
                        node.mountPoint().resolveSibling("offsets.json"),
                        "{\"version\":1,\"partitions\":[{\"topic\":\"%s\",\"partition\":%s,\"offset\":%s}]}"
                                .formatted(OneNode.TOPIC, lines.index(), half));

        node.kq().output("records", "--delete", "--offset-json-file=" + request);

        assertThat(lines.refreshStartOffset()).isEqualTo(half);
        assertResumes(node, lines);
    }

    private static OneNode.TwoDisks startWithoutReserve(OneNode node) {
        mount(node, 32);
        node.process().set("disk.reserve", "0");
        node.process().set("log.segment.bytes", "2MiB");
        return node.startWithTwoDisks();
    }

    private static LinePartition fillCompletely(OneNode node) {
        LinePartition lines = startWithoutReserve(node).faulty();
        leaveFree(node, 10 * MIB);
        produceUntilFull(node, lines);
        // The node frees a block if it is replacing a file at that moment.
        eventually(
                "no byte is free",
                () -> {
                    onDisk(node, "! head -c 32M /dev/zero >> \"$disk/filler\"");
                    return freeBytes(node) == 0;
                });
        lines.assertHasAcknowledgedLines();
        return lines;
    }

    private static void produceUntilFull(OneNode node, LinePartition lines) {
        lines.assertProduceFails((int) (freeBytes(node) / MIB + 2) * LINES_PER_MIB, "DISK_FULL");
        assertThat(lines.acknowledged()).as("acknowledged lines").isPositive();
        lines.assertHasAcknowledgedLines();
    }

    /** The node accepts records without a restart, and has them after a kill. */
    private static void assertResumes(OneNode node, LinePartition lines) {
        lines.produce(1);
        lines.assertHasAllLines();
        node.killAndRestart();
        lines.assertHasAllLines();
        node.stopAndVerify();
    }

    /** It is unmounted with the run's namespace. */
    private static void mount(OneNode node, int mebibytes) {
        onDisk(node, "mkdir \"$disk\" && mount -t tmpfs -o size=" + mebibytes + "m kq \"$disk\"");
    }

    private static void leaveFree(OneNode node, long bytes) {
        onDisk(node, "fallocate -l " + (freeBytes(node) - bytes) + " \"$disk/filler\"");
    }

    private static long freeBytes(OneNode node) {
        return node.mountPoint().toFile().getUsableSpace();
    }

    private static void onDisk(OneNode node, String commands) {
        Host.output(node.shell().with("disk", node.mountPoint().toString()), commands);
    }
}
