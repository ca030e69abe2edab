package io.kq.benchmark.scale.quorum;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.snapshot.SnapshotFile;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Measures the control plane at one size and prints the figures. Arguments: LAUNCHER WORK_DIRECTORY
 * BROKERS PARTITIONS [OBSERVER]. The observer is a program to run against the idle cluster. Any
 * failed check ends the process with an exception, or with status 3 if all figures could still be
 * measured.
 */
public final class QuorumScale {

    private static final int CHECK_FAILED = 3;
    private static final Duration IDLE_TIME = Duration.ofSeconds(5);

    private static final int SNAPSHOT_ROUNDS = 3;
    private static final double MIB = 1 << 20;

    private final Cluster cluster;
    private final Figures figures;

    private QuorumScale(Cluster cluster, Figures figures) {
        this.cluster = cluster;
        this.figures = figures;
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length < 4) {
            throw new IllegalArgumentException(
                    "expected LAUNCHER WORK_DIRECTORY BROKERS PARTITIONS [OBSERVER]");
        }
        Path work = Path.of(args[1]);
        int brokers = Integer.parseInt(args[2]);
        Figures figures = new Figures(Integer.parseInt(args[3]));
        if (brokers < Topics.REPLICATION_FACTOR
                || figures.partitions() < 1
                || figures.partitions() % TopicSteps.PARTITIONS_PER_TOPIC != 0) {
            throw new IllegalArgumentException(
                    "expected at least "
                            + Topics.REPLICATION_FACTOR
                            + " brokers and a multiple of "
                            + TopicSteps.PARTITIONS_PER_TOPIC
                            + " partitions");
        }
        List<Voter> voters = Voter.configureQuorum(Path.of(args[0]), work);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> voters.forEach(Voter::kill)));
        MetadataImage image;
        boolean passed;
        try (Cluster cluster = new Cluster(voters)) {
            QuorumScale run = new QuorumScale(cluster, figures);
            run.build(brokers);
            passed = args.length == 4 || run.observe(args[4]);
            passed &= run.disturb();
            image = cluster.image();
        }
        measureSnapshots(image, work.resolve("snapshot"), figures);
        if (!passed) {
            System.exit(CHECK_FAILED);
        }
    }

    private void build(int brokers) throws IOException, InterruptedException {
        cluster.startVoters();
        figures.print("brokers", brokers, "brokers");
        cluster.startBrokers(brokers);
        // A standby has the same image and feed, and a full collection there starts no election.
        Voter standby = cluster.standby();
        long emptyBytes;
        try (Topics topics = new Topics(cluster.controller())) {
            TopicSteps steps = new TopicSteps(cluster, topics, figures);
            steps.warmUp();
            emptyBytes = cluster.liveHeapBytes(standby);
            steps.load();
            cluster.openFeeds();
            steps.timeCreation();
        }
        measureIdleCpu();
        double addedBytes = (double) (cluster.liveHeapBytes(standby) - emptyBytes);
        figures.print("heap-per-partition", addedBytes / figures.partitions(), "bytes");
    }

    private void measureIdleCpu() throws InterruptedException {
        Voter controller = cluster.controller();
        Duration before = controller.cpuTime();
        Stopwatch watch = Stopwatch.start();
        Thread.sleep(IDLE_TIME.toMillis());
        long usedMillis = controller.cpuTime().minus(before).toMillis();
        figures.print("controller-idle-cpu", 100.0 * usedMillis / watch.millis(), "% of a core");
    }

    private boolean observe(String observer) throws IOException, InterruptedException {
        Voter voter = cluster.standby();
        Process process =
                new ProcessBuilder(
                                observer,
                                Voter.address(voter.clientPort()),
                                Voter.address(voter.adminPort()),
                                Integer.toString(figures.partitions()),
                                TopicSteps.name(0))
                        .redirectOutput(Redirect.INHERIT)
                        .redirectError(Redirect.INHERIT)
                        .start();
        process.getOutputStream().close();
        return process.waitFor() == 0;
    }

    /** Returns whether no running node was fenced. */
    private boolean disturb() throws IOException, InterruptedException {
        RecoverySteps steps = new RecoverySteps(cluster, figures);
        steps.catchUp();
        steps.killBrokers();
        steps.failOver();
        steps.restartStandby();
        Set<Integer> fenced = cluster.fencedAlive();
        figures.print("live-brokers-fenced", fenced.size(), "brokers");
        if (fenced.isEmpty()) {
            ImageChecks.requireLed(cluster.image(), figures.partitions());
        } else {
            System.err.println("error: nodes were fenced while they ran: " + fenced);
        }
        // Last, because this pause may cost the controller its leadership.
        figures.print("controller-heap", cluster.controller().liveHeapBytes() / MIB, "MiB");
        return fenced.isEmpty();
    }

    /** Runs the voters' snapshot code in this JVM, after the cluster has stopped. */
    private static void measureSnapshots(MetadataImage image, Path file, Figures figures)
            throws IOException {
        double[] writes = new double[SNAPSHOT_ROUNDS];
        double[] reads = new double[SNAPSHOT_ROUNDS];
        for (int round = 0; round < SNAPSHOT_ROUNDS; round++) {
            Stopwatch writing = Stopwatch.start();
            SnapshotFile.write(file, image);
            writes[round] = writing.millis();
            Stopwatch reading = Stopwatch.start();
            MetadataImage read = SnapshotFile.read(file);
            reads[round] = reading.millis();
            ImageChecks.requireSameTopics(image, read, "the snapshot");
        }
        figures.print("snapshot-size", Files.size(file) / MIB, "MiB");
        figures.print("snapshot-write", Stopwatch.median(writes), "ms");
        figures.print("snapshot-read", Stopwatch.median(reads), "ms");
    }
}
