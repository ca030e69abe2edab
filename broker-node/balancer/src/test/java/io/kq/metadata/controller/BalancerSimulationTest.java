package io.kq.metadata.controller;

import static io.kq.metadata.controller.BalancedCluster.CONFIG;
import static io.kq.metadata.controller.BalancedCluster.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Random growth, crashes, failovers and commands; then the cluster must become even and stay still.
 */
class BalancerSimulationTest {

    private static final int SEEDS = Seeds.count(60);

    private static void forEachSeed(LongConsumer simulation) {
        Long only = Long.getLong("kq.seed");
        for (long seed :
                only == null ? LongStream.rangeClosed(1, SEEDS).toArray() : new long[] {only}) {
            try {
                simulation.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
    }

    @Test
    void keepsItsInvariantsUnderFaultsThenConvergesAndStops() {
        forEachSeed(BalancerSimulationTest::simulate);
    }

    @Test
    void growsThroughFailoversWithNearlyTheMinimumOfData() {
        forEachSeed(seed -> {
            RandomSource random = RandomSource.seeded(seed);
            BalancedCluster cluster = new BalancedCluster(seed, true);
            IntStream.range(0, 3).forEach(id -> cluster.add(id, ""));
            for (int topic = 0; topic < 4; topic++) {
                int mean = 50 + random.nextInt(400);
                cluster.create("t" + topic, 12, 3, () -> (mean + random.nextInt(mean / 2)) * MIB);
            }
            // Half of all replicas must reach the new brokers.
            long minimum = cluster.logBytes(0, cluster.image()) * 3 / 2;
            IntStream.range(3, 6).forEach(id -> cluster.add(id, ""));

            cluster.until("a run starts", () -> cluster.run().active());
            for (int failovers = 0; failovers < 3; failovers++) {
                cluster.advance(Duration.ofMillis(250L * (1 + random.nextInt(8))));
                cluster.failOver(random.nextInt(3), random.nextInt(2) == 0);
            }
            cluster.until("the run ends", () -> !cluster.run().active());

            assertThat(cluster.replicaCounts()).containsOnly(24);
            assertThat(cluster.copiedBytes).isBetween(minimum * 8 / 10, minimum * 12 / 10);
            assertThat(cluster.run().completedBytes()).isEqualTo(cluster.copiedBytes);
        });
    }

    private static void simulate(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        BalancedCluster cluster = new BalancedCluster(seed, true);
        int rackCount = random.nextInt(4);
        IntFunction<String> rack = id -> rackCount == 0 ? "" : "rack" + id % rackCount;
        IntStream.range(0, 4).forEach(id -> cluster.add(id, rack.apply(id)));
        for (int topic = 0; topic < 4; topic++) {
            int sizeMax = 1 + random.nextInt(2_000);
            cluster.create(
                    "t" + topic,
                    3 + random.nextInt(12),
                    2 + random.nextInt(2),
                    () -> random.nextInt(sizeMax) * MIB);
        }
        cluster.create(
                new CreateTopic(
                        "explicit",
                        0,
                        0,
                        List.of(List.of(0, 1), List.of(0, 2)),
                        Map.of(),
                        false,
                        false),
                () -> MIB);
        for (int event = 0; event < 25; event++) {
            disturb(cluster, random, rack);
            cluster.advance(
                    Duration.ofMillis(
                            250L * (1 + random.nextInt(random.nextInt(3) == 0 ? 200 : 12))));
        }

        cluster.stalled = false;
        cluster.silent.clear();
        cluster.otherBytes.clear();
        cluster.image().brokers().keySet().stream()
                .filter(id -> !cluster.image().isUp(id))
                .forEach(cluster::start);
        cluster.command(Action.RESUME);
        // The targets of stalled moves are avoided for this long.
        cluster.advance(CONFIG.moveTimeout().plusSeconds(10));
        cluster.balance();

        MetadataImage settled = cluster.image();
        BalancedCluster.forEach(
                settled,
                (id, partition) -> assertThat(partition.isr()).hasSameSizeAs(partition.replicas()));
        requireEvenWithinRacks(cluster, rackCount > 1 ? rack : id -> "");
        int moves = cluster.startedMoves();
        cluster.failOver(random.nextInt(3), true);
        cluster.advance(Duration.ofSeconds(130));
        assertThat(cluster.startedMoves()).as("moves in a settled cluster").isEqualTo(moves);
        List<MetadataRecord> snapshot = new ArrayList<>();
        ImageRecords.of(settled).forEachRemaining(snapshot::add);
        assertThat(ImageRecords.restore(snapshot, settled.index(), settled.term()).balancer())
                .isEqualTo(settled.balancer());
    }

    private static void disturb(
            BalancedCluster cluster, RandomSource random, IntFunction<String> rack) {
        int brokerCount = cluster.image().brokers().size();
        int broker = random.nextInt(brokerCount);
        switch (random.nextInt(12)) {
            case 0, 1 -> {
                if (brokerCount < 9) {
                    cluster.add(brokerCount, rack.apply(brokerCount));
                }
            }
            case 2, 3 -> {
                if (cluster.image().isUp(broker)) {
                    cluster.brokers.crash(broker);
                }
            }
            case 4, 5 ->
                    cluster.image().brokers().keySet().stream()
                            .filter(id -> !cluster.image().isUp(id))
                            .limit(1)
                            .forEach(cluster::start);
            case 6, 7 -> cluster.failOver(random.nextInt(3), random.nextInt(2) == 0);
            case 8 ->
                    cluster.command(
                            List.of(
                                            Action.RUN,
                                            Action.PAUSE,
                                            Action.RESUME,
                                            Action.RUN,
                                            Action.CANCEL)
                                    .get(random.nextInt(5)));
            case 9 ->
                    cluster.otherBytes.put(
                            broker, cluster.capacity(broker) * (78 + random.nextInt(14)) / 100);
            case 10 -> cluster.stalled = !cluster.stalled;
            default -> {
                cluster.silent.clear();
                if (random.nextInt(2) == 0) {
                    cluster.silent.add(broker);
                }
            }
        }
    }

    /** Racks of different sizes can force their brokers' counts apart. */
    private static void requireEvenWithinRacks(BalancedCluster cluster, IntFunction<String> rack) {
        List<Integer> counts = cluster.replicaCounts();
        double mean = counts.stream().mapToInt(count -> count).average().orElseThrow();
        for (int one = 0; one < counts.size(); one++) {
            for (int other = 0; other < counts.size(); other++) {
                if (rack.apply(one).equals(rack.apply(other))) {
                    assertThat((double) counts.get(one) - counts.get(other))
                            .as("counts %s", counts)
                            .isLessThanOrEqualTo(
                                    Math.max(1, mean * CONFIG.tolerancePercent() / 100));
                }
            }
        }
    }
}
