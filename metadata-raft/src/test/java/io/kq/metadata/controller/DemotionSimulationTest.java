package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.controller.DiskReport.Condition;
import io.kq.metadata.decision.ElectionDecisions;
import io.kq.metadata.decision.MetadataOperation;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.placement.Demotion;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real controllers, with brokers that crash and turn slow, and leaders that add whom they may. */
class DemotionSimulationTest {
    private static final List<Integer> BROKERS = List.of(0, 1, 2);

    private final SimulatedQuorum quorum =
            new SimulatedQuorum(2, ControllerConfig.DEFAULT, RandomSource.seeded(3), 2);
    private final SimulatedBrokers brokers = new SimulatedBrokers(quorum);
    private final Map<String, Integer> minIsrs = new TreeMap<>();
    private final Set<Integer> slow = new HashSet<>();

    static LongStream seeds() {
        Long only = Long.getLong("kq.seed");
        return only == null ? LongStream.range(0, Seeds.count(10)) : LongStream.of(only);
    }

    @ParameterizedTest(name = "-Dkq.seed={0}")
    @MethodSource("seeds")
    void demotedBrokerKeepsExactlyWhatNeedsIt(long seed) {
        Random random = new Random(seed);
        quorum.elect(0, false);
        quorum.settle();
        BROKERS.forEach(brokers::up);
        IntStream.range(0, 8).forEach(number -> create("t" + number, random));
        for (int step = 0; step < 15; step++) {
            int id = random.nextInt(BROKERS.size());
            switch (random.nextInt(5)) {
                case 0, 1 -> slow.add(id);
                case 2 -> slow.remove(id);
                case 3 -> crashOrRestart(id);
                default -> {
                    quorum.elect(random.nextInt(2), true);
                    quorum.settle();
                }
            }
            run(4);
            check();
            long index = brokers.image().index();
            List<List<Integer>> isrs = isrs();
            run(2);
            assertThat(isrs()).as("settled at index %d", index).isEqualTo(isrs);
        }
    }

    /** Broker 0 leads, and broker 1 follows. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStoppingBrokerStaysInTheIsrUntilTheDemotedOneHasRejoined(int stopping) {
        int staying = 1 - stopping;
        demoteBroker2(2);

        assertThat(asksToStop(stopping)).isFalse();
        assertThat(partition("t").isr()).containsExactlyInAnyOrder(0, 1);
        assertThat(partition("t").leader()).isEqualTo(staying);

        expand("t", 2);

        assertThat(asksToStop(stopping)).isTrue();
        assertThat(partition("t").isr()).containsExactlyInAnyOrder(staying, 2);
    }

    @Test
    void aStoppingBrokerDoesNotWaitIfWritesContinueWithoutIt() {
        demoteBroker2(1);

        assertThat(asksToStop(1)).isTrue();
        assertThat(partition("t").isr()).containsExactly(0);
    }

    @Test
    void aStoppingBrokerNoLongerWaitsOnceTheDemotedOneIsDown() {
        demoteBroker2(2);
        assertThat(asksToStop(1)).isFalse();

        brokers.crash(2);

        assertThat(asksToStop(1)).isTrue();
    }

    @Test
    void aDrainBesideADemotedBrokerNeedsForceAndKeepsTheMinimumIsr() {
        demoteBroker2(2);

        assertThatThrownBy(() -> brokers.call(new MetadataOperation.DrainBroker(0, false)))
                .hasMessageContaining("would refuse writes without broker 0");
        brokers.call(new MetadataOperation.DrainBroker(0, true));

        assertThat(partition("t").isr()).containsExactlyInAnyOrder(0, 1);
        assertThat(partition("t").leader()).isOne();
    }

    private void demoteBroker2(int minIsr) {
        quorum.elect(0, false);
        quorum.settle();
        BROKERS.forEach(brokers::up);
        create("t", BROKERS, minIsr);
        slow.add(2);
        run(4);
        assertThat(partition("t").isr()).containsExactlyInAnyOrder(0, 1);
    }

    /** Whether the controller lets it stop, once it has decided all that the request causes. */
    private boolean asksToStop(int id) {
        brokers.heartbeat(id, true);
        quorum.settle();
        return brokers.heartbeat(id, true).mayShutDown();
    }

    private void create(String name, Random random) {
        List<Integer> order = new ArrayList<>(BROKERS);
        Collections.shuffle(order, random);
        List<Integer> replicas = order.subList(0, 1 + random.nextInt(3));
        create(name, replicas, 1 + random.nextInt(replicas.size()));
    }

    private void create(String name, List<Integer> replicas, int minIsr) {
        minIsrs.put(name, minIsr);
        brokers.call(
                new MetadataOperation.CreateTopic(
                        name,
                        0,
                        0,
                        List.of(replicas),
                        Map.of("min.insync.replicas", Integer.toString(minIsr)),
                        false,
                        false));
    }

    private void crashOrRestart(int id) {
        if (brokers.image().isUp(id)) {
            brokers.crash(id);
        } else {
            brokers.restart(id, true);
            quorum.probes.remove(id);
        }
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (int id : up(BROKERS)) {
                brokers.heartbeat(id, false);
                Condition condition = slow.contains(id) ? Condition.SLOW : Condition.HEALTHY;
                brokers.controller()
                        .disks()
                        .add(new DiskReport(id, brokers.epoch(id), condition, "", false));
            }
            minIsrs.forEach(this::expand);
            Map<String, Integer> floors = new TreeMap<>(minIsrs);
            floors.replaceAll((topic, minIsr) -> Math.min(minIsr, partition(topic).isr().size()));
            quorum.advance(Duration.ofSeconds(1));
            quorum.settle();
            floors.forEach((topic, floor) ->
                    assertThat(partition(topic).isr()).hasSizeGreaterThanOrEqualTo(floor));
        }
    }

    private List<Integer> proposable(PartitionImage partition, int minIsr) {
        return partition.replicas().stream()
                .filter(id -> Demotion.mayBeProposed(id, partition, minIsr, brokers.image()))
                .toList();
    }

    private void expand(String topic, int minIsr) {
        PartitionImage partition = partition(topic);
        List<Integer> wanted = proposable(partition, minIsr);
        if (partition.hasLeader() && !partition.isr().containsAll(wanted)) {
            assertThat(brokers.propose(topic, wanted.toArray(Integer[]::new))).isEmpty();
        }
    }

    private void check() {
        List<Integer> demoted =
                up(BROKERS).stream().filter(id -> Demotion.isDemoted(id, brokers.image())).toList();
        assertThat(demoted).isSubsetOf(slow).hasSize(Math.min(1, up(slow).size()));
        minIsrs.forEach((topic, minIsr) -> {
            PartitionImage partition = partition(topic);
            List<Integer> running = up(partition.replicas());
            List<Integer> fast = running.stream().filter(id -> !demoted.contains(id)).toList();
            if (partition.hasLeader()) {
                assertThat(partition.isr())
                        .hasSameElementsAs(fast.size() >= Math.max(2, minIsr) ? fast : running)
                        .hasSameElementsAs(proposable(partition, minIsr));
                assertThat(partition.leader()).isIn(fast.isEmpty() ? running : fast);
            }
            ElectionDecisions.preferred(partition, brokers.image())
                    .ifPresent(next -> assertThat(demoted).doesNotContain(next.leader()));
        });
    }

    private List<Integer> up(Collection<Integer> ids) {
        return ids.stream().filter(brokers.image()::isUp).toList();
    }

    private PartitionImage partition(String topic) {
        return brokers.partitions(topic).get(0);
    }

    private List<List<Integer>> isrs() {
        return minIsrs.keySet().stream().map(topic -> partition(topic).isr()).toList();
    }
}
