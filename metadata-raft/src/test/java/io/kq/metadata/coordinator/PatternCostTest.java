package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.SampleMembers;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.rpc.RejectionCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Patterns that take long to match delay their own groups, and no other. */
class PatternCostTest {

    /** The estimate is high for every name, although the matcher finishes quickly. */
    private static final String COSTLY = "x[a-z]{900}|wanted-.*";

    private static final int MANY = 2_000;

    private TopicIndex topics = TopicIndex.of(Map.of("a", new Topic(SimulatedShard.A, 1)));
    private final SimulatedShard shard = new SimulatedShard(() -> topics);
    private int topicCount;

    private void create(String prefix, int count) {
        Map<String, Topic> created = new HashMap<>();
        for (int i = 0; i < count; i++) {
            created.put(prefix + ++topicCount, new Topic(new UUID(1, topicCount), 1));
        }
        topics = topics.with(created, List.of());
        shard.coordinator.topicsChanged(TopicIndex.of(created), Set.of());
        shard.loop.runDue();
    }

    private CompletableFuture<GroupMember> submitJoin(
            String group, String member, Set<String> names, String pattern) {
        return shard.coordinator.submit(
                shard.decisions.join(
                        new Membership(
                                group, member, false, SampleMembers.of("", names, pattern))));
    }

    private CompletableFuture<GroupMember> join(String group, String member, String pattern) {
        CompletableFuture<GroupMember> joined = submitJoin(group, member, Set.of(), pattern);
        shard.pass(Duration.ofMillis(100));
        return joined;
    }

    private static ErrorCode errorOf(CompletableFuture<?> reply) {
        assertThat(reply).isCompletedExceptionally();
        return reply.handle((value, failure) -> RejectionCodec.fromThrowable(failure).code())
                .join();
    }

    private int topicsOf(String group) {
        return shard.image.groupOrEmpty(group).consumerGroup().partitionCounts().size();
    }

    @Test
    void costlyJoinIsRetriedWhileOtherGroupsAreServed() {
        create("other-", MANY);
        create("wanted-", 3);

        var costly = submitJoin("costly", "m", Set.of(), COSTLY);
        var named = submitJoin("named", "m", Set.of("a"), "");
        var usual = submitJoin("usual", "m", Set.of(), "wanted-.*");
        shard.loop.runDue();

        assertThat(errorOf(costly)).isEqualTo(ErrorCode.NOT_READY);
        assertThat(ClassicClient.done(named).assigned()).hasSize(1);
        assertThat(ClassicClient.done(usual).assigned()).hasSize(3);
        assertThat(shard.image.group("costly")).isEmpty();

        shard.pass(Duration.ofMillis(100));
        assertThat(ClassicClient.done(join("costly", "m", COSTLY)).assigned()).hasSize(3);
        assertThat(shard.image.groupOrEmpty("costly").offsets())
                .as("topics from before the join do not count as new")
                .isEmpty();
    }

    @Test
    void groupFollowsManyNewTopicsOnceTheyAreMatched() {
        create("wanted-", 1);
        assertThat(join("g", "m", COSTLY)).isCompleted();
        create("other-", MANY);
        create("wanted-", 1);
        assertThat(topicsOf("g")).as("while the pattern is being matched").isEqualTo(1);

        shard.pass(Duration.ofSeconds(2));

        assertThat(topicsOf("g")).isEqualTo(2);
        assertThat(shard.image.groupOrEmpty("g").offsets()).as("starts at 0").hasSize(1);
    }

    @Test
    void newTopicReachesMoreGroupsThanOneTurnTakes() {
        List<String> groups = IntStream.range(0, 600).mapToObj(i -> "g" + i).toList();
        for (String group : groups) {
            var _ = submitJoin(group, "m", Set.of(), "wanted-.*|" + group);
        }
        shard.pass(Duration.ofMillis(100));
        int entries = shard.entries;

        create("wanted-", 1);

        assertThat(groups).allMatch(group -> topicsOf(group) == 1);
        assertThat(shard.entries - entries).isEqualTo(3);
    }

    @Test
    void slowAssignmentsAreSpreadOverTurnsWithoutBeingOvertaken() {
        for (int i = 0; i < 3; i++) {
            var _ =
                    shard.coordinator.submit(
                            shard.decisions.join(
                                    new Membership(
                                            "g" + i,
                                            "m",
                                            false,
                                            SampleMembers.of("", Set.of("a"), ""))));
        }
        var seen = shard.coordinator.submit(ShardOperation.read(ShardImage::groups));
        shard.timePerWrite = BatchTiming.TURN_MAX;
        int entries = shard.entries;
        shard.loop.runDue();

        assertThat(ClassicClient.done(seen)).hasSize(3);
        assertThat(shard.entries - entries).isGreaterThanOrEqualTo(3);
    }

    @Test
    void groupHasAtMostAHundredPatterns() {
        for (int i = 0; i < 100; i++) {
            var _ = submitJoin("g", "m" + i, Set.of(), "p" + i);
        }
        assertThat(errorOf(join("g", "more", "another"))).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        assertThat(join("g", "more", "p7").isCompletedExceptionally()).isFalse();
        assertThat(join("g", "m0", "another").isCompletedExceptionally()).isFalse();
        assertThat(shard.image.groupOrEmpty("g").group().memberCount()).isEqualTo(101);
    }

    @Test
    void matchesOfDifferentSubscriptionsAreLimitedTogether() {
        create("t", MANY);
        var joins =
                IntStream.rangeClosed(0, 500_000 / MANY)
                        .mapToObj(i -> submitJoin("g", "m" + i, Set.of("own" + i), "t.*"))
                        .toList();
        shard.loop.runDue();

        assertThat(errorOf(joins.get(joins.size() - 1))).isEqualTo(ErrorCode.LIMIT_EXCEEDED);
        assertThat(shard.image.groupOrEmpty("g").group().memberCount()).isEqualTo(joins.size() - 1);
    }
}
