package io.kq.metadata.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicPlacerTest {

    private static List<BrokerImage> brokers(int count, IntFunction<String> rack) {
        MetadataRecord[] records =
                IntStream.range(0, count)
                        .mapToObj(id -> Images.registered(id, 1, rack.apply(id)))
                        .toArray(MetadataRecord[]::new);
        return List.copyOf(Images.with(MetadataImage.EMPTY, records).allBrokers());
    }

    /** The rule, by comparing every broker for every replica. */
    private static List<Integer> model(
            List<BrokerImage> active,
            List<BrokerImage> spare,
            BrokerLoads ofTopic,
            BrokerLoads ofAll,
            int replicas) {
        Comparator<Integer> byLeaders =
                Comparator.comparingInt(ofTopic::leaders).thenComparingInt(ofAll::leaders);
        Comparator<Integer> byReplicas =
                Comparator.comparingInt(ofTopic::replicas).thenComparingInt(ofAll::replicas);
        Comparator<Integer> byLoad =
                replicas == 1 ? byReplicas.thenComparing(byLeaders) : byReplicas;
        List<Integer> chosen = new ArrayList<>();
        Map<String, Integer> rackUse = new HashMap<>();
        while (chosen.size() < replicas) {
            List<BrokerImage> from = chosen.size() < active.size() ? active : spare;
            BrokerImage best = ReplicaPlacementPolicy.next(from, chosen, rackUse, byLoad);
            chosen.add(best.id());
            rackUse.merge(ReplicaPlacementPolicy.rack(best), 1, Integer::sum);
        }
        Integer leader =
                Collections.min(chosen.subList(0, Math.min(replicas, active.size())), byLeaders);
        chosen.remove(/* element */ leader);
        chosen.add(0, leader);
        return chosen;
    }

    @Test
    void choosesWhatAComparisonOfAllBrokersChooses() {
        for (int seed = 0; seed < 1_000; seed++) {
            compare(seed);
        }
    }

    private static void compare(int seed) {
        Random random = new Random(seed);
        int count = 1 + random.nextInt(12);
        int racks = 1 + random.nextInt(4);
        List<BrokerImage> all =
                brokers(count, id -> random.nextInt(5) == 0 ? "" : "r" + random.nextInt(racks));
        List<BrokerImage> active = all.subList(0, 1 + random.nextInt(count));
        List<BrokerImage> spare = all.subList(active.size(), count);
        BrokerLoads ofTopic = new BrokerLoads();
        BrokerLoads ofAll = new BrokerLoads();
        for (int i = random.nextInt(20); i > 0; i--) {
            ofAll.add(List.of(random.nextInt(count)));
        }
        int[] limits = random.ints(count, 1, 60).toArray();
        IntPredicate hasRoom = id -> ofAll.replicas(id) < limits[id];
        int replicas = 1 + random.nextInt(Math.min(count, 6));
        TopicPlacer placer = new TopicPlacer(active, spare, ofTopic, ofAll, replicas, hasRoom);
        for (int partition = 0; partition < 30; partition++) {
            List<BrokerImage> first = active.stream().filter(b -> hasRoom.test(b.id())).toList();
            List<BrokerImage> second = spare.stream().filter(b -> hasRoom.test(b.id())).toList();
            assertThat(placer.activeWithRoom()).as("seed %d", seed).isEqualTo(first.size());
            if (first.isEmpty() || first.size() + second.size() < replicas) {
                assertThatIllegalArgumentException().as("seed %d", seed).isThrownBy(placer::next);
                return;
            }
            List<Integer> expected = model(first, second, ofTopic, ofAll, replicas);
            assertThat(placer.next()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void examinesEachBrokerOnceAndThenOnlyTheChosenOnes() {
        AtomicInteger examined = new AtomicInteger();
        TopicPlacer placer =
                new TopicPlacer(
                        brokers(500, id -> "r" + id % 3),
                        List.of(),
                        new BrokerLoads(),
                        new BrokerLoads(),
                        3,
                        id -> examined.incrementAndGet() > 0);
        for (int i = 0; i < 1_000; i++) {
            assertThat(placer.next()).hasSize(3);
        }
        assertThat(examined).hasValue(500 + 3 * 1_000);
    }
}
