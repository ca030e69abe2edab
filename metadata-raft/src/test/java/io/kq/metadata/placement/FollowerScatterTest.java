package io.kq.metadata.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who takes over from a dead broker, and what scattering must leave unchanged. */
class FollowerScatterTest {

    private static final int LEADERS_PER_BROKER = 120;

    private static List<BrokerImage> brokers(int count, IntFunction<String> rack) {
        MetadataRecord[] records =
                IntStream.range(0, count)
                        .mapToObj(id -> Images.registered(id, 1, rack.apply(id)))
                        .toArray(MetadataRecord[]::new);
        return List.copyOf(Images.with(MetadataImage.EMPTY, records).allBrokers());
    }

    /** Creates topics with three replicas until each broker has its leaderships. */
    private static List<List<Integer>> fill(List<BrokerImage> brokers, IntSupplier topicSize) {
        BrokerLoads all = new BrokerLoads();
        List<List<Integer>> placed = new ArrayList<>();
        while (placed.size() < brokers.size() * LEADERS_PER_BROKER) {
            placed.addAll(
                    ReplicaPlacementPolicy.place(
                            brokers, List.of(), new BrokerLoads(), all, topicSize.getAsInt(), 3));
        }
        return placed;
    }

    /** For each broker, how many leaderships each peer gains when that broker alone dies. */
    private static Map<Integer, Map<Integer, Integer>> successors(List<List<Integer>> placed) {
        LeaderElectionPolicy election = new LeaderElectionPolicy();
        Map<Integer, Map<Integer, Integer>> gains = new HashMap<>();
        for (List<Integer> replicas : placed) {
            int dead = replicas.get(0);
            PartitionImage partition =
                    new PartitionImage(replicas, replicas, List.of(), dead, 0, 0);
            int successor =
                    election.withoutBroker(partition, dead, 2, BrokerStates.up(id -> true))
                            .orElseThrow()
                            .leader();
            gains.computeIfAbsent(dead, id -> new HashMap<>()).merge(successor, 1, Integer::sum);
        }
        return gains;
    }

    private static void assertSpread(List<List<Integer>> placed, int brokers) {
        Map<Integer, Set<Integer>> peers = new HashMap<>();
        for (List<Integer> replicas : placed) {
            replicas.forEach(
                    id -> peers.computeIfAbsent(id, k -> new HashSet<>()).addAll(replicas));
        }
        peers.forEach((id, others) -> others.remove(id));
        Map<Integer, Map<Integer, Integer>> successors = successors(placed);
        assertThat(successors).hasSize(brokers);
        successors.forEach((dead, gains) -> {
            int led = gains.values().stream().mapToInt(Integer::intValue).sum();
            assertThat(gains).as("successors of %d", dead).hasSizeGreaterThan(7);
            assertThat(Collections.max(gains.values()))
                    .as("largest gain from %d: %s", dead, gains)
                    .isLessThanOrEqualTo(led * 2 / 5);
            assertThat(peers.get(dead)).as("peers of %d", dead).hasSizeBetween(10, 34);
        });
        // Only the first and last brokers of a rack, which have fewer neighbours, near that bound.
        int largestGains =
                successors.values().stream()
                        .mapToInt(gains -> Collections.max(gains.values()))
                        .sum();
        assertThat(largestGains).isLessThan(placed.size() / 6);
    }

    /** Brokers take turns in racks, or each rack has a range of ids. */
    @ParameterizedTest
    @CsvSource({
        "30, 0, false",
        "31, 0, false",
        "30, 3, false",
        "30, 3, true",
        "32, 5, false",
        "500, 0, false",
        "501, 3, true"
    })
    @Tag("heavy")
    void aDeadBrokersLeadershipsSpreadOverABoundedNumberOfPeers(
            int count, int racks, boolean ranges) {
        List<BrokerImage> brokers =
                brokers(
                        count,
                        id -> racks == 0 ? "" : "r" + (ranges ? id * racks / count : id % racks));
        assertSpread(fill(brokers, () -> count * LEADERS_PER_BROKER), count);
        RandomSource random = RandomSource.seeded(count);
        assertSpread(fill(brokers, () -> 1 + random.nextInt(100)), count);
    }

    @Test
    void bothFollowersTakeOverTopicsOfOnePartition() {
        assertThat(successors(fill(brokers(30, id -> ""), () -> 1)).values())
                .allSatisfy(gains ->
                        assertThat(Collections.max(gains.values()))
                                .isLessThan(LEADERS_PER_BROKER * 2 / 3));
    }

    @Test
    void keepsLeadersReplicaCountsAndRackSpreadAndLeavesOverlappingSetsAlone() {
        for (int seed = 0; seed < 500; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            int racks = 1 + random.nextInt(5);
            List<BrokerImage> brokers =
                    brokers(
                            1 + random.nextInt(40),
                            id -> random.nextInt(5) == 0 ? "" : "r" + random.nextInt(racks));
            int replicas = 1 + random.nextInt(Math.min(brokers.size(), 9));
            int partitions = 1 + random.nextInt(60);
            TopicPlacer placer =
                    new TopicPlacer(
                            brokers,
                            List.of(),
                            new BrokerLoads(),
                            new BrokerLoads(),
                            replicas,
                            id -> true);
            List<List<Integer>> before =
                    IntStream.range(0, partitions).mapToObj(i -> placer.next()).toList();
            List<List<Integer>> after = place(brokers, partitions, replicas);

            String as = "seed " + seed;
            assertThat(after).as(as).isEqualTo(place(brokers, partitions, replicas));
            assertThat(sorted(after)).as(as).isEqualTo(sorted(before));
            for (int i = 0; i < partitions; i++) {
                assertThat(after.get(i))
                        .as(as)
                        .startsWith(before.get(i).get(0))
                        .doesNotHaveDuplicates();
                assertThat(rackSpread(after.get(i), brokers))
                        .as(as)
                        .isEqualTo(rackSpread(before.get(i), brokers));
            }
            if (brokers.size() < 2 * replicas) {
                assertThat(after).as(as).isEqualTo(before);
            }
        }
    }

    private static List<List<Integer>> place(
            List<BrokerImage> brokers, int partitions, int replicas) {
        return ReplicaPlacementPolicy.place(
                brokers, List.of(), new BrokerLoads(), new BrokerLoads(), partitions, replicas);
    }

    private static List<Integer> sorted(List<List<Integer>> placed) {
        return placed.stream().flatMap(List::stream).sorted().toList();
    }

    private static List<Long> rackSpread(List<Integer> replicas, List<BrokerImage> brokers) {
        Map<String, Long> perRack =
                replicas.stream()
                        .map(id -> ReplicaPlacementPolicy.rack(brokers.get(id)))
                        .collect(Collectors.groupingBy(rack -> rack, Collectors.counting()));
        return perRack.values().stream().sorted().toList();
    }
}
