package io.kq.broker.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SamplingBudgetTest {

    private static List<Integer> admitted(int partitionCount) {
        SamplingBudget budget = new SamplingBudget();
        return IntStream.range(0, 21)
                .filter(sample -> budget.admits(partitionCount))
                .boxed()
                .toList();
    }

    @Test
    void partitionsAreSampledLessOftenAsTheClusterGrows() {
        assertThat(admitted(100_000)).hasSize(21);
        assertThat(admitted(1_000_000)).containsExactly(0, 10, 20);
    }

    @Test
    void sampleWithoutPartitionsUpdatesTheTrafficAndKeepsTheTopics() {
        TopicIdPartition partition = new TopicIdPartition(new UUID(1, 1), 0);
        Map<UUID, String> names = Map.of(partition.topicId(), "t");
        NodeTraffic first =
                new NodeTraffic(0, 0, 0, 0, Map.of(partition, new NodeTraffic.Extent(0, 10, 700)));
        NodeTraffic second = new NodeTraffic(50, 0, 0, 0, Map.of());
        ClusterHistory history = new ClusterHistory();

        history.add(new Reading(5_000, 0, Set.of(1), Map.of(1, first), List.of(), names));
        history.addTotals(
                new Reading(
                        10_000, 5_000_000_000L, Set.of(1), Map.of(1, second), List.of(), names));

        assertThat(
                        history.cluster(Span.HOUR, 0)
                                .lines()
                                .get(LineName.ofCluster(LineName.Measure.RECORDS_IN)))
                .endsWith(10f);
        assertThat(history.topicsNow().lines().get(LineName.ofTopic(LineName.Measure.SIZE, "t")))
                .containsExactly(700f);
        assertThat(history.lag(1, partition, 4)).hasValue(6);
    }
}
