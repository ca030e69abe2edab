package io.kq.metadata.balance;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.placement.BrokerLoads;
import io.kq.metadata.placement.ReassignmentPlan;
import io.kq.metadata.placement.ReplicaPlacementPolicy;
import io.kq.metadata.record.MetadataRecord.BrokerUnfenced;
import io.kq.metadata.record.MetadataRecord.PartitionChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import io.kq.protocol.balance.BalanceStatus.Load;
import io.kq.protocol.balance.MoveReason;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BalancePlannerTest {

    private static final long GIB = 1L << 30;
    private static final BalanceConfig CONFIG =
            new BalanceConfig(
                    Duration.ZERO, Duration.ofMinutes(1), Duration.ofMinutes(1), 20, 4, 10, 80);
    private static final long NOW = Duration.ofDays(1).toMillis();

    private MetadataImage image = Images.withBrokers();
    private final Map<UUID, Long> partitionBytes = new HashMap<>();
    private final Map<Integer, Long> capacities = new HashMap<>();
    private int replicasMax = Integer.MAX_VALUE;

    private void brokers(String... racks) {
        for (String rack : racks) {
            int id = image.brokers().size();
            image =
                    Images.with(
                            image,
                            Images.registered(id, 100 + id, rack),
                            new BrokerUnfenced(id, 100 + id, 2));
        }
    }

    private void brokers(int count) {
        brokers(Collections.nCopies(count, "").toArray(String[]::new));
    }

    private UUID topic(int partitions, long bytes, IntFunction<List<Integer>> replicas) {
        UUID id = new UUID(1, partitionBytes.size());
        partitionBytes.put(id, bytes);
        List<PartitionState> states =
                IntStream.range(0, partitions)
                        .mapToObj(replicas)
                        .map(ids -> new PartitionState(ids, ids, List.of(), ids.get(0), 0, 0))
                        .toList();
        image =
                Images.with(
                        image,
                        new TopicCreated(
                                id, "t" + partitionBytes.size(), states, Map.of(), false, 1));
        return id;
    }

    private static IntFunction<List<Integer>> roundRobin(int brokers, int replicas) {
        return partition ->
                IntStream.range(0, replicas)
                        .mapToObj(rank -> (partition + rank) % brokers)
                        .toList();
    }

    private ClusterUsage usage() {
        long[] used = new long[image.brokers().size()];
        List<BrokerUsage.TopicSizes> sizes = new ArrayList<>();
        for (TopicImage topic : image.topics().values()) {
            long bytes = partitionBytes.getOrDefault(topic.id(), 0L);
            int count = topic.partitions().size();
            topic.partitions()
                    .forEach(partition -> partition.replicas().forEach(id -> used[id] += bytes));
            sizes.add(
                    new BrokerUsage.TopicSizes(
                            topic.id(),
                            IntStream.range(0, count).toArray(),
                            LongStream.generate(() -> bytes).limit(count).toArray()));
        }
        Map<Integer, BrokerUsage> reports = new HashMap<>();
        for (int id = 0; id < used.length; id++) {
            long capacity = capacities.getOrDefault(id, 100_000 * GIB);
            List<BrokerUsage.Disk> disks =
                    List.of(new BrokerUsage.Disk(capacity, capacity - used[id], 0));
            reports.put(
                    id,
                    new BrokerUsage(
                            used[id], disks, replicasMax, id == 0 ? sizes : List.of(), Map.of()));
        }
        return new ClusterUsage(reports, true);
    }

    private BalancePlan plan() {
        return BalancePlanner.plan(
                image, BrokerRoles.of(image, CONFIG, NOW, Duration.ZERO), usage(), CONFIG);
    }

    private void apply(TopicIdPartition id, List<Integer> replicas) {
        PartitionImage old = image.partition(id).orElseThrow();
        PartitionState state =
                new PartitionState(
                        replicas,
                        replicas,
                        List.of(),
                        replicas.get(0),
                        old.leaderEpoch() + 1,
                        old.partitionEpoch() + 1);
        image = Images.with(image, new PartitionChanged(id.topicId(), id.partition(), state));
    }

    private static List<Integer> after(BalancePlan plan, ToIntFunction<Load> count) {
        return plan.brokers().stream().map(BrokerLoad::after).map(count::applyAsInt).toList();
    }

    private static int copies(BalancePlan plan) {
        return plan.moves().stream().mapToInt(move -> move.targets().size()).sum();
    }

    @Test
    void newBrokersGetAnEvenShareOfEachTopicAndNothingElseIsCopied() {
        brokers(6);
        UUID large = topic(12, 10 * GIB, roundRobin(3, 3));
        topic(12, GIB, roundRobin(3, 3));

        BalancePlan plan = plan();

        assertThat(after(plan, Load::replicas)).containsOnly(12);
        assertThat(after(plan, Load::leaders)).containsOnly(4);
        assertThat(copies(plan)).isEqualTo(36);
        assertThat(
                        plan.moves().stream()
                                .filter(move -> move.partition().topicId().equals(large))
                                .mapToInt(move -> move.targets().size())
                                .sum())
                .isEqualTo(18);
        assertThat(plan.moves().get(0).explanation())
                .isEqualTo("broker 2 has 24 replicas, broker 3 has 0");
        assertThat(plan).isEqualTo(plan());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void nothingMovesRightAfterPlacement(int racks) {
        IntStream.range(0, 30).forEach(id -> brokers(racks == 0 ? "" : "rack" + id % racks));
        RandomSource random = RandomSource.seeded(racks);
        for (int topic = 0; topic < 40; topic++) {
            List<List<Integer>> placed =
                    ReplicaPlacementPolicy.place(
                            image.allBrokers(),
                            List.of(),
                            new BrokerLoads(),
                            BrokerLoads.of(image),
                            1 + random.nextInt(40),
                            3);
            topic(placed.size(), 0, placed::get);
            assertThat(plan().moves()).as("after topic %d", topic).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void brokersThatJoinTogetherDoNotFormFixedReplicaSets(int racks) {
        IntStream.range(0, 30).forEach(id -> brokers(racks == 0 ? "" : "rack" + id % racks));
        topic(1_800, GIB, roundRobin(3, 3));
        plan().moves().forEach(move -> apply(move.partition(), move.after()));

        List<PartitionImage> partitions = image.topic("t1").orElseThrow().partitions();
        for (int id = 3; id < 30; id++) {
            int dead = id;
            Map<Integer, Long> gains =
                    partitions.stream()
                            .filter(partition -> partition.leader() == dead)
                            .collect(groupingBy(led -> led.replicas().get(1), counting()));
            assertThat(gains).as("successors of %d", dead).hasSizeGreaterThan(5);
            assertThat(Collections.max(gains.values())).as("gain from %d", dead).isLessThan(20);
        }
    }

    @Test
    void aSmallDifferenceIsPlannedButStartsNoRun() {
        brokers(2);
        topic(52, 0, partition -> List.of(0));
        topic(48, 0, partition -> List.of(1));
        assertThat(plan().moves()).hasSize(2);
        assertThat(plan().exceedsTolerance()).isFalse();

        topic(2, 0, partition -> List.of(0));
        assertThat(plan().exceedsTolerance()).isTrue();
    }

    @Test
    void leadersAreEvenedWithoutCopying() {
        brokers(3);
        topic(9, GIB, partition -> List.of(0, 1, 2));
        BalancePlan plan = plan();
        assertThat(after(plan, Load::leaders)).containsOnly(3);
        assertThat(plan.moves())
                .hasSize(6)
                .allMatch(move ->
                        move.reason() == MoveReason.LEADER_COUNT && move.copiedBytes() == 0);
    }

    @Test
    void diskUseIsEvenedByExchangesThatKeepTheCounts() {
        brokers(2);
        topic(10, 10 * GIB, partition -> List.of(0));
        topic(10, GIB, partition -> List.of(1));
        BalancePlan plan = plan();
        assertThat(after(plan, Load::replicas)).containsOnly(10);
        assertThat(after(plan, load -> (int) (load.bytes() / GIB))).containsOnly(55);
        assertThat(plan.moves()).hasSize(10).allMatch(move -> move.reason() == MoveReason.DISK_USE);
    }

    @Test
    void aSingleLargePartitionIsNotPassedAround() {
        brokers(3);
        topic(1, 100 * GIB, partition -> List.of(0));
        topic(2, GIB, partition -> List.of(partition + 1));
        assertThat(plan().moves()).isEmpty();
    }

    @Test
    void replicasInOneRackAreSpreadAndRacksOutrankCounts() {
        brokers("a", "a", "a", "b");
        topic(6, GIB, roundRobin(3, 2));
        BalancePlan plan = plan();
        assertThat(after(plan, Load::replicas)).containsExactly(2, 2, 2, 6);
        assertThat(plan.moves()).hasSize(6).allMatch(move -> move.reason() == MoveReason.RACK);
    }

    @Test
    void aTargetIsFilledOnlyToItsLimits() {
        brokers(2);
        topic(20, GIB, partition -> List.of(0));
        capacities.put(1, 5 * GIB);
        assertThat(after(plan(), Load::replicas)).containsExactly(16, 4);

        replicasMax = 3;
        assertThat(after(plan(), Load::replicas)).containsExactly(17, 3);
    }

    @Test
    void aNearlyFullBrokerIsRelievedAndNotRefilled() {
        brokers(2);
        topic(38, GIB, roundRobin(2, 1));
        capacities.put(0, 20 * GIB);
        BalancePlan plan = plan();
        assertThat(plan.moves()).hasSize(3).allMatch(move -> move.reason() == MoveReason.DISK_FULL);
        plan.moves().forEach(move -> apply(move.partition(), move.after()));
        assertThat(plan().moves()).isEmpty();
    }

    @Test
    void randomClustersReachAStateInWhichNothingMoves() {
        for (long seed = 1; seed <= Seeds.count(300); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            image = Images.withBrokers();
            int count = 3 + random.nextInt(8);
            int rackCount = random.nextInt(4);
            for (int id = 0; id < count; id++) {
                brokers(rackCount == 0 ? "" : "rack" + random.nextInt(rackCount));
                capacities.put(id, (200 + random.nextInt(2_000)) * GIB);
            }
            for (int topic = 0; topic < 8; topic++) {
                int replicas = 1 + random.nextInt(3);
                topic(
                        1 + random.nextInt(15),
                        random.nextInt(20) * GIB,
                        partition -> someOf(count, replicas, random));
            }
            // A plan does not count on the room that its own moves free, so a few may be needed.
            int plans = 0;
            for (BalancePlan plan = plan(); !plan.moves().isEmpty(); plan = plan()) {
                assertThat(++plans).as("plans for seed %d", seed).isLessThan(10);
                plan.moves().forEach(move -> apply(move.partition(), move.after()));
            }
        }
    }

    private static List<Integer> someOf(int brokers, int count, RandomSource random) {
        return IntStream.generate(() -> random.nextInt(brokers))
                .distinct()
                .limit(count)
                .boxed()
                .toList();
    }

    @Test
    void aDecommissionMovesOnlyTheNodesReplicasAndLeavesTheRestEven() {
        brokers(9);
        topic(90, GIB, roundRobin(3, 3));
        plan().moves().forEach(move -> apply(move.partition(), move.after()));
        UUID id = image.topic("t1").orElseThrow().id();

        int copies = 0;
        for (var move :
                ReassignmentPlan.moveTo(
                                image.replicaHosts().subList(0, 6),
                                image.topics().values(),
                                0,
                                image)
                        .entrySet()) {
            TopicIdPartition partition = new TopicIdPartition(id, move.getKey().partition());
            List<Integer> before = image.partition(partition).orElseThrow().replicas();
            copies +=
                    (int)
                            move.getValue().stream()
                                    .filter(broker -> !before.contains(broker))
                                    .count();
            apply(partition, move.getValue());
        }

        assertThat(copies).isEqualTo(3 * 30);
        assertThat(plan().brokers().subList(0, 6))
                .allSatisfy(broker -> assertThat(broker.before().replicas()).isBetween(44, 46));
    }

    @Test
    void aPlanForHundredsOfBrokersIsBounded() {
        brokers(IntStream.range(0, 513).mapToObj(id -> "rack" + id % 3).toArray(String[]::new));
        for (int topic = 0; topic < Integer.getInteger("kq.partitions", 100_000) / 1_000; topic++) {
            topic(1_002, GIB, roundRobin(501, 3));
        }
        BalancePlan plan = plan();
        assertThat(plan.truncated()).isTrue();
        assertThat(plan.moves())
                .hasSize(PlanDraft.MOVES_MAX)
                .allMatch(move -> move.targets().stream().allMatch(id -> id >= 501));
    }

    private int targetSearches(Function<ClusterModel, Goal> goal) {
        ClusterModel model =
                new ClusterModel(
                        image, BrokerRoles.of(image, CONFIG, NOW, Duration.ZERO), usage(), CONFIG);
        assertThat(goal.apply(model).mayBeViolated()).isTrue();
        goal.apply(model).plan(new PlanDraft(model));
        return model.targetSearches();
    }

    @Test
    void theBrokersAreNotSearchedForEachPartitionWhenTheOnlyBetterRackIsFull() {
        brokers("a", "a", "b", "b", "c");
        topic(100, GIB, partition -> List.of(0, 1, 2));
        capacities.put(4, GIB);

        assertThat(targetSearches(RackGoal::new)).isZero();
    }

    @Test
    void theBrokersAreNotSearchedForEachReplicaWhenItsWholeRackIsFull() {
        brokers("a", "b", "c", "b");
        topic(100, GIB, partition -> List.of(0, 1, 2));
        capacities.put(0, 101 * GIB);

        assertThat(targetSearches(DiskLimitGoal::new)).isZero();
    }
}
