package io.kq.broker.disk;

import io.kq.broker.health.DiskFindings;
import io.kq.broker.health.Finding;
import io.kq.metadata.controller.DiskReport;
import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.VoterSet;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleUnaryOperator;

/** Real disk watches on simulated disks, processors and links. All times are in seconds. */
final class SimulatedDisks {
    private static final Duration STEP = Duration.ofMillis(10);

    record Change(int nodeId, Condition condition, double at) {}

    private final ManualClock clock = new ManualClock();
    private final long startNanos = clock.nanoTime();
    private final SplittableRandom random;
    private MetadataImage image;
    final List<Node> nodes = new ArrayList<>();
    final List<Change> changes = new ArrayList<>();
    DiskRules rules = new DiskRules(true, Duration.ofSeconds(3), true);
    long exchanges;

    /** A controller of an older version does not. */
    boolean fencesStalled = true;

    SimulatedDisks(long seed, int voters, int nodeCount, boolean votersAreBrokers) {
        random = new SplittableRandom(seed);
        List<MetadataRecord> records = new ArrayList<>();
        List<VoterSet.Voter> quorum = new ArrayList<>();
        for (int id = 0; id < nodeCount; id++) {
            UUID uuid = new UUID(1, id);
            records.add(
                    new MetadataRecord.BrokerRegistered(
                            id,
                            uuid,
                            1,
                            List.of(),
                            "",
                            List.of(),
                            true,
                            "",
                            0,
                            id < voters && !votersAreBrokers));
            records.add(new MetadataRecord.BrokerUnfenced(id, 1, 0));
            if (id < voters) {
                quorum.add(new VoterSet.Voter(id, uuid, "host", id + 1));
            }
            nodes.add(new Node(id));
        }
        records.add(new MetadataRecord.VotersChanged(new VoterSet(1, quorum)));
        image = ImageTransition.applyStrictly(MetadataImage.EMPTY, records).after();
    }

    void apply(MetadataRecord record) {
        image = ImageTransition.applyStrictly(image, List.of(record)).after();
    }

    double between(double low, double high) {
        return random.nextDouble(low, high);
    }

    Node anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Milliseconds, with a rare outlier. */
    double healthy() {
        return random.nextInt(100) == 0 ? between(0.02, 0.2) : between(0.001, 0.008);
    }

    DoubleUnaryOperator stalled(double from, double to) {
        return at -> healthy() + (at >= from && at < to ? to - at : 0);
    }

    DoubleUnaryOperator slow(double from, double to, double latency) {
        return at -> at >= from && at < to ? latency * between(1, 2) : healthy();
    }

    private double now() {
        return (clock.nanoTime() - startNanos) / 1e9;
    }

    List<Change> runUntil(double end) {
        while (now() < end) {
            clock.advance(STEP);
            nodes.forEach(Node::step);
        }
        return changes;
    }

    final class Node implements DiskWatch.Host {
        final int id;
        final List<Double> disconnections = new ArrayList<>();
        boolean reportsBlocked;

        /** How long a write takes that begins at a time. */
        DoubleUnaryOperator disk = at -> healthy();

        /** How long the process gets no processor after it has run at a time. */
        DoubleUnaryOperator descheduled = at -> 0;

        private final ManualEventLoop loop = new ManualEventLoop(clock);
        private final SyncHistory history = new SyncHistory("/data");
        private final DiskWatch watch;
        private Condition condition = Condition.HEALTHY;
        private boolean writing;
        private double probeDue = between(0, 0.5);
        private double runsAgain;

        Node(int id) {
            this.id = id;
            watch = new DiskWatch(id, List.of(history), this, loop, clock);
            watch.start();
        }

        List<WorkAge> blocked() {
            return watch.blocked();
        }

        List<Finding> slowFindings() {
            return DiskFindings.ofSlow(id, watch.slowLatencies());
        }

        private void step() {
            double now = now();
            if (now < runsAgain) {
                return;
            }
            // The worse order: after a pause, the watch still finds the probe unfinished.
            loop.runDue();
            if (now >= probeDue) {
                writing = !writing;
                if (writing) {
                    history.begin(clock.nanoTime());
                } else {
                    history.succeed(clock.nanoTime());
                }
                probeDue = now + (writing ? disk.applyAsDouble(now) : 0.5);
            }
            runsAgain = now + descheduled.applyAsDouble(now);
        }

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public DiskRules rules() {
            return rules;
        }

        @Override
        public long brokerEpoch() {
            return 1;
        }

        @Override
        public CompletableFuture<DiskLatency> exchange(
                int nodeId, DiskReport report, Duration timeout) {
            exchanges++;
            Node other = nodes.get(nodeId);
            CompletableFuture<DiskLatency> response = new CompletableFuture<>();
            boolean lost = random.nextInt(20) == 0;
            if (!lost) {
                other.loop.schedule(
                        Duration.ofMillis(random.nextInt(100)),
                        () -> other.watch.latency().ifPresent(response::complete));
            }
            return response;
        }

        @Override
        public void disconnectClients() {
            disconnections.add(now());
        }

        @Override
        public void onReport(DiskReport report) {
            reportsBlocked = report.blocked();
            if (report.condition() != condition) {
                if (fencesStalled && report.condition() == Condition.STALLED) {
                    apply(new MetadataRecord.BrokerFenced(id, 1, 0));
                } else if (fencesStalled && condition == Condition.STALLED) {
                    apply(new MetadataRecord.BrokerUnfenced(id, 1, 0));
                }
                condition = report.condition();
                changes.add(new Change(id, condition, now()));
            }
        }
    }
}
