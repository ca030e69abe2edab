package io.kq.metadata.streams;

import static io.kq.metadata.streams.SampleTopologies.COUNT;
import static io.kq.metadata.streams.SampleTopologies.internal;
import static io.kq.metadata.streams.SampleTopologies.reading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.streams.TopicProblem.Kind;
import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopicLayoutTest {
    private static TopicLayout layout(Topology topology, Map<String, Integer> existing) {
        TopologyRules.requireValid(topology);
        return TopicLayout.of(topology, name -> existing.getOrDefault(name, 0));
    }

    private static Map<String, Integer> missing(TopicLayout layout) {
        return layout.missingTopics().stream()
                .collect(Collectors.toMap(InternalTopic::name, InternalTopic::partitions));
    }

    /** Joins {@code table} with {@code a} after a repartition. */
    private static Topology join(int fixedPartitions) {
        return SampleTopologies.of(
                reading("0", Set.of("a"), Set.of("keyed")),
                new Subtopology(
                        "1",
                        Set.of("table"),
                        Set.of(),
                        List.of(internal("keyed", fixedPartitions)),
                        List.of(internal("store", 0)),
                        List.of(Set.of("table", "keyed"))));
    }

    @Test
    void createsNothingWhileASourceTopicIsMissing() {
        TopicLayout layout = layout(COUNT, Map.of("a", 2));
        assertThat(layout.problem())
                .contains(
                        new TopicProblem(
                                Kind.MISSING_SOURCE_TOPICS, "Source topics are missing: b."));
        assertThat(layout.missingTopics()).isEmpty();
        assertThat(layout.taskCount("0")).isZero();
    }

    @Test
    void internalTopicsGetTheLargestCountUpstreamAndKeepTheirSettings() {
        assertThat(layout(COUNT, Map.of("a", 2, "b", 5)).missingTopics())
                .containsExactly(
                        internal("keyed", 5),
                        new InternalTopic("counts", 5, 3, Map.of("cleanup.policy", "compact")));
    }

    @Test
    void aCopartitionedTopicFollowsItsSourceTopic() {
        assertThat(missing(layout(join(0), Map.of("a", 8, "table", 3))))
                .isEqualTo(Map.of("keyed", 3, "store", 3));
    }

    @Test
    void overlappingCopartitionGroupsAreOne() {
        Topology chain =
                SampleTopologies.of(
                        reading("0", Set.of("a"), Set.of("x", "y")),
                        new Subtopology(
                                "1",
                                Set.of("z"),
                                Set.of(),
                                List.of(internal("x", 0), internal("y", 0)),
                                List.of(),
                                List.of(Set.of("x", "y"), Set.of("y", "z"))));
        assertThat(missing(layout(chain, Map.of("a", 8, "z", 3))))
                .isEqualTo(Map.of("x", 3, "y", 3));
    }

    @Test
    void joinedTopicsMustAgree() {
        for (TopicLayout layout :
                List.of(
                        layout(join(4), Map.of("a", 8, "table", 3)),
                        layout(join(0), Map.of("a", 8, "table", 3, "keyed", 4)))) {
            assertThat(layout.problem().map(TopicProblem::kind))
                    .contains(Kind.INCORRECTLY_PARTITIONED_TOPICS);
            assertThat(layout.missingTopics()).isEmpty();
        }
    }

    @Test
    void aGrownSourceTopicAddsTasksUnlessTheyHaveState() {
        TopicLayout stateless = layout(COUNT, Map.of("a", 6, "b", 2, "keyed", 2, "counts", 2));
        assertThat(List.of(stateless.taskCount("0"), stateless.taskCount("1")))
                .containsExactly(6, 2);

        TopicLayout stateful = layout(join(0), Map.of("a", 2, "table", 4, "store", 3));
        assertThat(stateful.problem().map(TopicProblem::detail))
                .contains("Internal topic store has 3 partitions, but the topology needs 4.");
    }

    @Test
    void aTableThatJoinsItselfFormsAValidCycleAndNeedsNoChangelogOfItsOwn() {
        Topology selfJoin =
                SampleTopologies.of(
                        new Subtopology(
                                "0",
                                Set.of("table"),
                                Set.of("requests"),
                                List.of(internal("requests", 0)),
                                List.of(internal("table", 0)),
                                List.of()));
        assertThat(missing(layout(selfJoin, Map.of("table", 4)))).isEqualTo(Map.of("requests", 4));
    }

    @Test
    void rejectsTopologiesThatCouldNeverRun() {
        Subtopology loop =
                new Subtopology(
                        "0",
                        Set.of(),
                        Set.of("r"),
                        List.of(internal("r", 0)),
                        List.of(),
                        List.of());
        Set<String> many =
                IntStream.range(0, 3_000)
                        .mapToObj(i -> "t".repeat(200) + i)
                        .collect(Collectors.toSet());
        Subtopology first = reading("0", Set.of("a"), Set.of());
        Map.of(
                        "No source topic leads to", SampleTopologies.of(loop),
                        "reads topic 'a' twice",
                                SampleTopologies.of(first, reading("1", Set.of("a"), Set.of())),
                        "Two subtopologies",
                                SampleTopologies.of(first, reading("0", Set.of("b"), Set.of())),
                        "reads no topic", SampleTopologies.of(reading("0", Set.of(), Set.of())),
                        "the maximum is 524288", SampleTopologies.of(reading("0", many, Set.of())))
                .forEach((message, topology) ->
                        assertThatThrownBy(() -> TopologyRules.requireValid(topology))
                                .hasMessageContaining(message));
    }
}
