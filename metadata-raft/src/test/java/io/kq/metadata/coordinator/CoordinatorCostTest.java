package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.TopicIdPartition;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.pcollections.PMap;

/** A coordinator's work follows what is due, not how many groups and topics exist. */
class CoordinatorCostTest {

    private static final int SECONDS = 60;

    /** Sessions last 10 s and are renewed every second. A check on every tick would be 600. */
    private static final long CHECKS_PER_SESSION_MAX = 10;

    private final SimulatedShard shard = new SimulatedShard();
    private int topicScans;

    @Test
    void healthyMemberIsCheckedAboutOncePerSessionTimeout() {
        List<SimulatedMember> members =
                IntStream.range(0, 20).mapToObj(i -> SimulatedMember.join(shard, "m" + i)).toList();
        members.get(0).releases();
        for (int second = 0; second < SECONDS; second++) {
            members.forEach(SimulatedMember::beats);
            shard.pass(Duration.ofSeconds(1));
        }
        assertThat(members).allMatch(member -> member.fencedWith == null);
        assertThat(count(tenure -> tenure.sessions().checkCount()))
                .isBetween((long) members.size(), CHECKS_PER_SESSION_MAX * members.size());
    }

    @Test
    void stableClassicGroupIsCheckedAboutOncePerSessionTimeout() {
        ClassicClient client = new ClassicClient(shard, "a");
        ClassicClient.stabilize(client);
        long before = count(tenure -> tenure.classic().checkCount());
        client.heartbeatFor(Duration.ofSeconds(SECONDS));
        assertThat(ClassicClient.group(shard).members()).hasSize(1);
        assertThat(count(tenure -> tenure.classic().checkCount()) - before)
                .isBetween(1L, CHECKS_PER_SESSION_MAX);
    }

    @Test
    void onlyTheFirstCommitOfAGroupWithoutMembersScansTheTopics() {
        GroupDecisions decisions = new GroupDecisions(this::countingTopics, () -> Long.MAX_VALUE);
        TopicIdPartition partition = new TopicIdPartition(SimulatedShard.A, 0);
        ShardImage image = ShardImage.EMPTY;
        for (int offset = 0; offset < 10; offset++) {
            var commit = Map.of(partition, new Commit(offset, -1, ""));
            image = image.with(decisions.setOffsets("g", commit, false).decide(image, 0).records());
        }
        assertThat(image.groupOrEmpty("g").topics().names()).containsExactly("a");
        assertThat(topicScans).isEqualTo(1);
    }

    @Test
    void backlogIsWrittenInLargerEntriesAfterASlowCommit() {
        assertThat(entriesForBacklogAfterCommitOf(Duration.ZERO)).as("fast log").isEqualTo(4);
        assertThat(entriesForBacklogAfterCommitOf(Duration.ofMillis(20))).as("slow").isEqualTo(1);
    }

    @Test
    void stalledCommitDoesNotLetOneTurnHoldTheLoop() {
        shard.stalls();
        submitTaking(Duration.ZERO);
        shard.loop.runDue();
        shard.clock.advance(Duration.ofSeconds(1));
        int before = shard.entries;
        submitTaking(Duration.ofMillis(100));
        submitTaking(Duration.ofMillis(100));
        shard.answers();
        assertThat(shard.entries - before).isEqualTo(3);
    }

    /** The backlog takes 20 ms to decide. */
    private int entriesForBacklogAfterCommitOf(Duration commitTime) {
        shard.stalls();
        submitTaking(Duration.ZERO);
        shard.pass(Duration.ofMillis(1));
        shard.clock.advance(commitTime);
        int before = shard.entries + 1;
        for (int i = 0; i < 20; i++) {
            submitTaking(Duration.ofMillis(1));
        }
        shard.answers();
        return shard.entries - before;
    }

    /** An operation that needs an entry and takes this long to decide. */
    private void submitTaking(Duration time) {
        var _ =
                shard.coordinator.submit(
                        ShardOperation.read(image -> {
                            shard.clock.advance(time);
                            return true;
                        }));
    }

    private long count(ToLongFunction<ActiveCoordinator> counter) {
        CompletableFuture<Long> count =
                shard.coordinator.enqueued(
                        (tenure, reply) -> reply.complete(counter.applyAsLong(tenure)));
        shard.loop.runDue();
        return done(count);
    }

    /** The shard's topics. Every access other than a lookup by name counts as a scan. */
    @SuppressWarnings("unchecked")
    private TopicIndex countingTopics() {
        TopicIndex index = TopicIndex.of(shard.topics);
        PMap<String, Topic> topics = index.byName();
        return new TopicIndex(
                (PMap<String, Topic>)
                        Proxy.newProxyInstance(
                                PMap.class.getClassLoader(),
                                new Class<?>[] {PMap.class},
                                (proxy, method, arguments) -> {
                                    topicScans += method.getName().equals("get") ? 0 : 1;
                                    return method.invoke(topics, arguments);
                                }),
                index.acls(),
                index.names(),
                index.matcher());
    }
}
