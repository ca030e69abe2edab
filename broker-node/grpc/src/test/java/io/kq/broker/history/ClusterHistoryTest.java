package io.kq.broker.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.history.ClusterHistory.Excerpt;
import io.kq.broker.history.LineName.Measure;
import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClusterHistoryTest {

    private static final UUID ORDERS = new UUID(0, 1);
    private static final TopicIdPartition FIRST = new TopicIdPartition(ORDERS, 0);
    private static final TopicIdPartition SECOND = new TopicIdPartition(ORDERS, 1);

    private final ManualClock clock = new ManualClock();
    private final ClusterHistory history = new ClusterHistory();
    private final Map<UUID, String> names = new HashMap<>(Map.of(ORDERS, "orders"));
    private List<GroupImage> groups = List.of();

    private static NodeTraffic moved(long records, Map<TopicIdPartition, Extent> partitions) {
        return new NodeTraffic(records, 100 * records, 2 * records, 200 * records, partitions);
    }

    private static GroupImage group(String id, Map<TopicIdPartition, Long> offsets) {
        Map<TopicIdPartition, CommittedOffset> committed = new HashMap<>();
        offsets.forEach((at, offset) -> committed.put(at, new CommittedOffset(offset, 0, "", 0)));
        return ShardImage.EMPTY
                .with(List.of(new OffsetsCommitted(id, committed)))
                .group(id)
                .orElseThrow();
    }

    /** Five seconds later. */
    private void read(Set<Integer> up, Map<Integer, NodeTraffic> answers) {
        clock.advance(Duration.ofSeconds(5));
        history.add(new Reading(clock.epochMillis(), clock.nanoTime(), up, answers, groups, names));
    }

    private static float[] line(Excerpt excerpt, LineName name) {
        return Objects.requireNonNull(excerpt.lines().get(name), name.toString());
    }

    private float[] cluster(Measure measure) {
        return line(history.cluster(Span.HOUR, 0), LineName.ofCluster(measure));
    }

    @Test
    void ratesAreOfAllNodesTogether() {
        read(Set.of(0, 1), Map.of(0, moved(100, Map.of()), 1, moved(0, Map.of())));
        read(Set.of(0, 1), Map.of(0, moved(150, Map.of()), 1, moved(50, Map.of())));
        assertThat(cluster(Measure.RECORDS_IN)).containsExactly(Float.NaN, 20f);
        assertThat(cluster(Measure.BYTES_OUT)).containsExactly(Float.NaN, 4000f);
    }

    @Test
    void aNodeThatCountsFromZeroAgainDoesNotMakeTheRateNegative() {
        read(Set.of(0), Map.of(0, moved(1000, Map.of())));
        read(Set.of(0), Map.of(0, moved(10, Map.of())));
        assertThat(cluster(Measure.RECORDS_IN)).containsExactly(Float.NaN, 2f);
    }

    @Test
    void aNodeThatDoesNotAnswerLeavesAGapAndWhatItMovedMeanwhileIsCountedLater() {
        read(Set.of(0, 1), Map.of(0, moved(0, Map.of()), 1, moved(0, Map.of())));
        read(Set.of(0, 1), Map.of(0, moved(50, Map.of())));
        read(Set.of(0, 1), Map.of(0, moved(100, Map.of()), 1, moved(100, Map.of())));
        assertThat(cluster(Measure.RECORDS_IN)).containsExactly(Float.NaN, Float.NaN, 20f);
        // Now it is down: the others are the cluster.
        read(Set.of(0), Map.of(0, moved(150, Map.of())));
        assertThat(cluster(Measure.RECORDS_IN)).endsWith(10f);
    }

    @Test
    void aTopicsRateOutlivesItsLeader() {
        Extent before = new Extent(0, 100, 1000);
        Extent after = new Extent(0, 150, 1500);
        read(Set.of(0, 1), Map.of(0, moved(100, Map.of(FIRST, before)), 1, moved(0, Map.of())));
        read(Set.of(1), Map.of(1, moved(0, Map.of(FIRST, after))));
        LineName orders = LineName.ofTopic(Measure.RECORDS_IN, "orders");
        assertThat(line(history.topic("orders", Span.HOUR, 0), orders))
                .containsExactly(Float.NaN, 10f);
        assertThat(line(history.topicsNow(), LineName.ofTopic(Measure.SIZE, "orders")))
                .containsExactly(1500f);
    }

    @Test
    void leadersToldHowFarTheyAre() {
        read(Set.of(1, 2), Map.of(1, moved(10, Map.of(FIRST, new Extent(4, 10, 0)))));
        assertThat(history.lag(1, FIRST, 7)).hasValue(3);
        assertThat(history.lag(1, FIRST, 0)).as("what is deleted is not missing").hasValue(6);
        assertThat(history.lag(1, SECOND, 0)).as("led by another one").isEmpty();
        assertThat(history.lag(2, FIRST, 0)).as("did not answer").isEmpty();
    }

    @Test
    void lagCountsWhatIsNotCommittedAndStillThere() {
        groups = List.of(group("g", Map.of(FIRST, 3L, SECOND, 0L)));
        Map<TopicIdPartition, Extent> partitions =
                Map.of(FIRST, new Extent(0, 10, 0), SECOND, new Extent(15, 20, 0));
        read(Set.of(0), Map.of(0, moved(0, partitions)));
        Excerpt excerpt = history.group("g", Span.HOUR, 0);
        assertThat(line(excerpt, LineName.ofGroup("g", "orders", 0))).containsExactly(7f);
        assertThat(line(excerpt, LineName.ofGroup("g", "orders", 1))).containsExactly(5f);
        assertThat(line(excerpt, LineName.ofGroup("g"))).containsExactly(12f);
        assertThat(cluster(Measure.LAG)).containsExactly(12f);
        assertThat(history.group("h", Span.HOUR, 0).lines()).isEmpty();
    }

    @Test
    void whoReadsOnGetsOnlyWhatIsLater() {
        for (int i = 0; i < 4; i++) {
            read(Set.of(0), Map.of(0, moved(i, Map.of())));
        }
        Excerpt all = history.cluster(Span.HOUR, 0);
        Excerpt later = history.cluster(Span.HOUR, all.firstMillis() + 5_000);
        assertThat(later.firstMillis()).isEqualTo(all.firstMillis() + 10_000);
        assertThat(later.lines().get(LineName.ofCluster(Measure.LAG))).hasSize(2);
    }

    @Test
    void memoryIsBoundedHoweverManyGroupsThereAre() {
        Map<TopicIdPartition, Extent> partitions = new HashMap<>();
        Map<TopicIdPartition, Long> offsets = new HashMap<>();
        for (int i = 0; i < 10; i++) {
            partitions.put(new TopicIdPartition(ORDERS, i), new Extent(0, 1000, 0));
            offsets.put(new TopicIdPartition(ORDERS, i), 0L);
        }
        TopicIdPartition busiest = new TopicIdPartition(ORDERS, 10);
        partitions.put(busiest, new Extent(0, 1_000_000, 0));
        for (int turn = 0; turn < 3; turn++) {
            List<GroupImage> many = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                many.add(group("g" + turn + "-" + i, offsets));
            }
            many.add(group("worst", Map.of(busiest, 0L)));
            groups = many;
            read(Set.of(0), Map.of(0, moved(0, partitions)));
            assertThat(history.lineCount()).isLessThanOrEqualTo(ClusterHistory.LINES_MAX);
        }
        assertThat(history.groupsNow().lines()).hasSize(401);
        assertThat(history.group("worst", Span.HOUR, 0).lines()).isNotEmpty();
    }

    @Test
    void beforeTheFirstReadingNothingIsRemembered() {
        assertThat(history.cluster(Span.DAY, 0)).isEqualTo(Excerpt.NOTHING);
    }

    @Test
    void shortLivedGroupsDoNotAccumulateButALastingOneOutlivesAGap() {
        Map<Integer, NodeTraffic> answers = Map.of(0, moved(0, Map.of(FIRST, new Extent(0, 9, 0))));
        groups = List.of(group("lasting", Map.of(FIRST, 0L)));
        read(Set.of(0), answers);
        clock.advance(Duration.ofHours(2));
        read(Set.of(0), answers);

        for (int minute = 0; minute < 60; minute++) {
            groups = List.of(group("job-" + minute, Map.of(FIRST, 0L)));
            clock.advance(Duration.ofMinutes(1));
            read(Set.of(0), answers);
        }

        assertThat(history.group("job-40", Span.HOUR, 0).lines().keySet()).isEmpty();
        assertThat(history.group("job-55", Span.HOUR, 0).lines()).isNotEmpty();
        assertThat(history.group("lasting", Span.DAY, 0).lines()).isNotEmpty();
    }
}
