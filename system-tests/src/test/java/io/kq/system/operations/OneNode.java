package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A cluster of one node with one topic, which a single operation sets up, damages and checks. */
final class OneNode implements AutoCloseable {
    static final String TOPIC = "lines";

    private final Path directory;
    private final Cluster cluster;
    private final SplittableRandom random;

    OneNode(Path directory, Path distribution, SplittableRandom random) {
        this.directory = directory;
        this.random = random;
        cluster = Cluster.prepare(directory, 1);
        process().useDistribution(distribution);
    }

    NodeProcess process() {
        return cluster.node(0);
    }

    /** For the details of a fault. */
    SplittableRandom random() {
        return random;
    }

    Path mountPoint() {
        return directory.resolve("disk");
    }

    /** The data directory on the disk at {@link #mountPoint}. */
    Path mountedDirectory() {
        return mountPoint().resolve("data");
    }

    LoopDisk mountLoopDisk() {
        LoopDisk disk = new LoopDisk(directory, directory.resolve("image"), mountPoint());
        disk.create();
        return disk;
    }

    /** Starts the node with one data directory, and creates one partition. */
    LinePartition startIn(Path dataDirectory) {
        startWithTopic(dataDirectory.toString(), 1);
        return new LinePartition(this, 0);
    }

    /** The partitions on the mounted disk, and in the directory that also has the metadata. */
    record TwoDisks(LinePartition faulty, LinePartition intact) {}

    TwoDisks startWithTwoDisks() {
        startWithTopic(process().dataDirectory() + "," + mountedDirectory(), 2);
        eventually("one partition is on each disk", () -> logs(mountedDirectory()).size() == 1);
        int faulty = logs(mountedDirectory()).get(0).toString().endsWith("-0") ? 0 : 1;
        return new TwoDisks(new LinePartition(this, faulty), new LinePartition(this, 1 - faulty));
    }

    private void startWithTopic(String dataDirectories, int partitions) {
        process().set("data.dirs", dataDirectories);
        start();
        kq().output("topics", "--create", "--topic=" + TOPIC, "--partitions=" + partitions);
    }

    void start() {
        cluster.startDeadNodes();
    }

    void killAndRestart() {
        process().kill();
        start();
    }

    /** Stops the node. None of its data directories may have damage. */
    void stopAndVerify() {
        process().stop();
        for (String data : Objects.requireNonNull(process().setting("data.dirs")).split(",", -1)) {
            kq().output("inspect", data, "--verify");
        }
    }

    EmbeddedCli kq() {
        return EmbeddedCli.against(cluster);
    }

    Shell shell() {
        return Shell.in(directory).against(cluster);
    }

    static List<Path> segments(Path dataDirectory) {
        return logs(dataDirectory).stream().flatMap(log -> list(log, ".log").stream()).toList();
    }

    private static List<Path> logs(Path dataDirectory) {
        Path partitions = dataDirectory.resolve("partitions");
        return Stream.of("-0", "-1").flatMap(index -> list(partitions, index).stream()).toList();
    }

    private static List<Path> list(Path directory, String suffix) {
        try {
            return FileDamage.list(directory, suffix);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the node. Fails if it has logged a bug. */
    @Override
    public void close() {
        cluster.close();
    }
}
