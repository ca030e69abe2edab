package io.kq.metadata.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.shard.GroupEviction.Amounts;
import io.kq.metadata.shard.ShardRecord.ClassicMemberChanged;
import io.kq.metadata.shard.ShardRecord.GroupChanged;
import io.kq.metadata.shard.ShardRecord.OffsetsCommitted;
import io.kq.metadata.shard.ShardRecord.PendingOffsetsAdded;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class GroupEvictionTest {

    private static final long NOW = Duration.ofDays(1_000).toMillis();
    private static final long WEEK = Duration.ofDays(7).toMillis();

    /**
     * A random shard, and the last use of each group that has neither members nor a transaction.
     */
    private record Sample(ShardImage shard, Map<String, Long> unusedSince) {

        static Sample of(RandomSource random) {
            List<ShardRecord> records = new ArrayList<>();
            Map<String, Long> unusedSince = new HashMap<>();
            for (int i = 1 + random.nextInt(30); i > 0; i--) {
                String id = "group-" + i;
                long left = time(random);
                long committed = time(random);
                records.add(new GroupChanged(id, 1, "", Map.of(), left));
                records.add(new OffsetsCommitted(id, offsets(1 + random.nextInt(20), committed)));
                switch (random.nextInt(6)) {
                    case 0 -> records.add(new ClassicMemberChanged(id, member()));
                    case 1 ->
                            records.add(
                                    new PendingOffsetsAdded(
                                            id, new TransactionKey(i, 1), offsets(1, 0)));
                    default -> unusedSince.put(id, Math.max(left, committed));
                }
            }
            return new Sample(ShardImage.EMPTY.with(records), unusedSince);
        }

        /** Often within a millisecond of the seven days. */
        private static long time(RandomSource random) {
            return random.nextInt(4) == 0
                    ? NOW - WEEK - 1 + random.nextInt(3)
                    : NOW - Duration.ofHours(random.nextInt(30 * 24)).toMillis();
        }

        ShardImage without(List<String> ids) {
            return shard.without(ids.stream().map(shard::groupOrEmpty).toList());
        }
    }

    private static ClassicMember member() {
        return new ClassicMember("m", "", "", "", new Timeouts(1, 1), List.of());
    }

    private static Map<TopicIdPartition, CommittedOffset> offsets(int count, long atMillis) {
        Map<TopicIdPartition, CommittedOffset> offsets = new HashMap<>();
        for (int i = 0; i < count; i++) {
            offsets.put(
                    new TopicIdPartition(new UUID(0, 1), i),
                    new CommittedOffset(1, -1, "", atMillis));
        }
        return offsets;
    }

    private static boolean isAbove90Percent(ShardImage shard, Amounts limits) {
        return shard.offsetBytes() * 10 > limits.offsetBytes() * 9
                || shard.groupBytes() * 10 > limits.groupBytes() * 9
                || shard.groups().size() * 10L > limits.groupCount() * 9;
    }

    private static long limit(long used, RandomSource random) {
        return used * (80 + random.nextInt(100)) / 100;
    }

    @Test
    void evictsTheFewestLongestIdleGroupsAndNoneInUseOrWithinSevenDays() {
        long first = Long.getLong("kq.seed", 1);
        int evictedCount = 0;
        for (long seed = first; seed < first + Seeds.count(1_000); seed++) {
            evictedCount += check(seed);
        }
        assertThat(evictedCount).isPositive();
    }

    @Test
    void evictsGroupsWithinTheRetentionTimeOfACommitLast() {
        ShardImage shard =
                ShardImage.EMPTY.with(
                        List.of(
                                commit("retained", 0, 5 * WEEK, 5 * WEEK + 1),
                                commit("retained", 1, 5 * WEEK, 0),
                                commit("retained-newer", 0, 4 * WEEK, Long.MAX_VALUE),
                                commit("lapsed", 0, 3 * WEEK, 3 * WEEK),
                                commit("plain", 0, 2 * WEEK, 0)));
        long ample = 1L << 40;

        assertThat(GroupEviction.choose(shard, new Amounts(ample, ample, 3), NOW))
                .containsExactly("lapsed", "plain");
        assertThat(GroupEviction.choose(shard, new Amounts(ample, ample, 1), NOW))
                .containsExactly("lapsed", "plain", "retained", "retained-newer");
    }

    private static ShardRecord commit(
            String groupId, int partition, long ageMillis, long retentionMillis) {
        return new OffsetsCommitted(
                groupId,
                Map.of(
                        new TopicIdPartition(new UUID(0, 1), partition),
                        new CommittedOffset(1, -1, "", NOW - ageMillis).keptFor(retentionMillis)));
    }

    private static int check(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        Sample sample = Sample.of(random);
        ShardImage shard = sample.shard();
        Amounts limits =
                new Amounts(
                        limit(shard.offsetBytes(), random),
                        limit(shard.groupBytes(), random),
                        limit(shard.groups().size(), random));
        List<Long> evictable =
                sample.unusedSince().values().stream()
                        .filter(since -> NOW - since >= WEEK)
                        .sorted()
                        .toList();

        List<String> evicted = GroupEviction.choose(shard, limits, NOW);

        String run = "-Dkq.seed=" + seed;
        assertThat(evicted).as(run).hasSizeLessThanOrEqualTo(evictable.size());
        assertThat(evicted.stream().map(sample.unusedSince()::get))
                .as(run)
                .isEqualTo(evictable.subList(0, evicted.size()));
        if (evicted.size() < evictable.size()) {
            assertThat(isAbove90Percent(sample.without(evicted), limits)).as(run).isFalse();
        }
        if (!evicted.isEmpty()) {
            List<String> fewer = evicted.subList(0, evicted.size() - 1);
            assertThat(isAbove90Percent(sample.without(fewer), limits)).as(run).isTrue();
        }
        return evicted.size();
    }
}
