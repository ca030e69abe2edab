package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One of a node's two file systems fails every write and sync. Its data directory goes offline, the
 * other goes on, and a repair brings back what was synced.
 */
final class OneNodeIoErrors {
    private static final int LINES = 1000;

    private OneNodeIoErrors() {}

    static void failWrite(OneNode node) {
        LoopDisk disk = node.mountLoopDisk();
        node.process().set("flush", "fsync");
        OneNode.TwoDisks disks = startAndProduce(node);

        disk.cutPower();

        assertOneDirectoryIsOffline(node, disks);
        repair(node, disk, disks);
    }

    /** Nothing is written after the fault, so the periodic sync must find it. */
    static void failSync(OneNode node) {
        LoopDisk disk = node.mountLoopDisk();
        OneNode.TwoDisks disks = startAndProduce(node);
        // A clean shutdown syncs the first lines.
        node.process().stop();
        node.start();
        disks.faulty().produce(LINES);

        disk.cutPower();

        Pattern failed = Pattern.compile("FAILED.*fsync");
        eventually(
                "the failed sync is reported",
                TIMEOUT,
                () -> {
                    Host.hold(Duration.ofSeconds(1));
                    return failed.matcher(brokers(node)).find();
                });
        assertOneDirectoryIsOffline(node, disks);
        repair(node, disk, disks);
    }

    private static OneNode.TwoDisks startAndProduce(OneNode node) {
        OneNode.TwoDisks disks = node.startWithTwoDisks();
        disks.faulty().produce(LINES);
        disks.intact().produce(LINES);
        return disks;
    }

    private static void assertOneDirectoryIsOffline(OneNode node, OneNode.TwoDisks disks) {
        disks.faulty().assertProduceFails(1, "STORAGE_FAULT");
        disks.intact().produce(LINES);
        assertThat(brokers(node)).contains("FAILED");
        Ran health = node.kq().run(List.of("cluster", "health"), "");
        assertThat(health.exitCode()).as(health.toString()).isEqualTo(10);
        assertThat(health.out() + health.err()).contains(node.mountedDirectory().toString());
        disks.faulty().assertProduceFails(1, "STORAGE_FAULT");
        disks.faulty().tryConsume();
        disks.intact().assertHasAllLines();
    }

    private static void repair(OneNode node, LoopDisk disk, OneNode.TwoDisks disks) {
        node.process().stop();
        disk.repair();
        assertThat(node.mountedDirectory().resolve("clean-shutdown")).doesNotExist();
        assertThat(node.process().dataDirectory().resolve("clean-shutdown")).exists();
        node.start();

        int acknowledged = disks.faulty().acknowledged();
        assertThat(disks.faulty().consumeSurvivors())
                .as("the end offset")
                .isBetween(LINES, acknowledged);
        disks.faulty().produce(LINES);
        disks.faulty().assertHasAllLines();
        disks.intact().assertHasAllLines();
        eventually(
                "the cluster is healthy",
                () -> node.kq().run(List.of("cluster", "health"), "").exitCode() == 0);
        node.stopAndVerify();
    }

    private static String brokers(OneNode node) {
        return node.kq().output("cluster", "brokers", "--output=wide");
    }
}
