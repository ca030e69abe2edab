package io.kq.broker.request.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.MemberStream;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.group.MemberInfo;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What a gRPC member is told about negative offsets. */
class TranslatingStreamTest implements MemberStream {

    private static final MemberInfo INFO =
            new MemberInfo(
                    "",
                    "",
                    "",
                    new MemberInfo.Subscription(Set.of("a"), ""),
                    "",
                    new MemberInfo.Timeouts(1, 1));

    private final List<String> told = new ArrayList<>();
    private final Queue<CompletableFuture<Map<TopicIdPartition, Long>>> lookups =
            new ArrayDeque<>();
    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private final TranslatingStream stream = new TranslatingStream(this, this::lookUp, timers);

    private CompletableFuture<Map<TopicIdPartition, Long>> lookUp(Set<TopicIdPartition> wanted) {
        CompletableFuture<Map<TopicIdPartition, Long>> lookup = new CompletableFuture<>();
        lookups.add(lookup);
        return lookup;
    }

    private void passASecond() {
        clock.advance(Duration.ofSeconds(1));
        timers.runDue();
    }

    private static TopicIdPartition partition(int index) {
        return new TopicIdPartition(InMemoryGroups.A, index);
    }

    private void assign(int version, long... offsets) {
        Map<TopicIdPartition, CommittedOffset> committed = new HashMap<>();
        for (int i = 0; i < offsets.length; i++) {
            committed.put(partition(i), new CommittedOffset(offsets[i], 3, "", 0));
        }
        stream.assignment(
                GroupMember.of("m", INFO, 1, version, Map.of(), Map.of()), committed, Set.of());
    }

    @Test
    void earliestBecomesTheLogStartAndOtherNegativeOffsetsAreLeftOut() {
        assign(1, -2, -1, 7, -9);
        assertThat(told).isEmpty();

        lookups.remove().complete(Map.of(partition(0), 40L));

        assertThat(told).containsExactly("v1 {0=40, 2=7}");
    }

    @Test
    void partitionWithoutALeaderIsPendingUntilOneAnswers() {
        assign(1, -2, 7);
        lookups.remove().complete(Map.of());
        passASecond();
        lookups.remove().complete(Map.of());
        passASecond();
        lookups.remove().complete(Map.of(partition(0), 40L));
        passASecond();

        assertThat(told).containsExactly("v1 {0=0 pending, 1=7}", "v1 {0=40, 1=7}");
        assertThat(lookups).isEmpty();
    }

    @Test
    void lateLookupDoesNotUndoANewerAssignment() {
        assign(1, -2);
        assign(2, 5);

        lookups.remove().complete(Map.of(partition(0), 40L));

        assertThat(told).containsExactly("v2 {0=5}");
    }

    @Override
    public void assignment(
            GroupMember member,
            Map<TopicIdPartition, CommittedOffset> committed,
            Set<TopicIdPartition> pending) {
        Map<Integer, String> offsets = new TreeMap<>();
        committed.forEach((partition, at) ->
                offsets.put(
                        partition.partition(),
                        at.offset() + (pending.contains(partition) ? " pending" : "")));
        told.add("v" + member.version() + " " + offsets);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void joined(GroupMember member) {}

    @Override
    public void alive() {}

    @Override
    public void fenced(RejectedException why) {}
}
