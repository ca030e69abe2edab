package io.kq.metadata.shard;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the groups that a shard deletes to make room (rule 14). Pure.
 *
 * <p>A deleted group loses its offsets, so groups are evicted only when new ones are about to be
 * rejected, and never sooner than Kafka's default retention would delete them.
 */
public final class GroupEviction {

    /** How long a group must have had no members, commits or pending offsets. */
    public static final Duration IDLE_MIN = Duration.ofDays(7);

    /** The rest of each limit is for what is added until the next sweep. */
    private static final double USED_SHARE_MAX = 0.9;

    /** An amount of each store that groups take. */
    public record Amounts(long offsetBytes, long groupBytes, long groupCount) {

        private Amounts minus(Amounts other) {
            return new Amounts(
                    offsetBytes - other.offsetBytes,
                    groupBytes - other.groupBytes,
                    groupCount - other.groupCount);
        }
    }

    /**
     * @param isRetained whether the retention time of one of its commits has yet to pass
     */
    private record Candidate(GroupImage image, boolean isRetained, long lastUsedMillis) {}

    private GroupEviction() {}

    /**
     * The ids of the groups to evict, longest idle first. Those within a commit's retention time
     * come last. They are not exempt, or one client could fill the shard for good.
     */
    public static List<String> choose(ShardImage shard, Amounts limits, long nowMillis) {
        Amounts excess =
                new Amounts(shard.offsetBytes(), shard.groupBytes(), shard.groups().size())
                        .minus(
                                new Amounts(
                                        (long) (limits.offsetBytes() * USED_SHARE_MAX),
                                        (long) (limits.groupBytes() * USED_SHARE_MAX),
                                        (long) (limits.groupCount() * USED_SHARE_MAX)));
        if (!relieves(new Amounts(1, 1, 1), excess)) {
            return List.of();
        }
        List<String> evicted = new ArrayList<>();
        for (Candidate candidate : candidates(shard, nowMillis)) {
            GroupImage image = candidate.image();
            Amounts freed = new Amounts(image.offsetBytes(), GroupSize.growth(null, image), 1);
            if (relieves(freed, excess)) {
                evicted.add(image.group().id());
                excess = excess.minus(freed);
            }
        }
        return Collections.unmodifiableList(evicted);
    }

    private static List<Candidate> candidates(ShardImage shard, long nowMillis) {
        return shard.groups().values().stream()
                .filter(image -> image.isAbandoned(IDLE_MIN, nowMillis))
                .map(image ->
                        new Candidate(image, isRetained(image, nowMillis), image.lastUsedMillis()))
                .sorted(
                        Comparator.comparing(Candidate::isRetained)
                                .thenComparingLong(Candidate::lastUsedMillis))
                .toList();
    }

    private static boolean isRetained(GroupImage image, long nowMillis) {
        return image.offsets().values().stream()
                .anyMatch(offset -> offset.keptUntilMillis() > nowMillis);
    }

    private static boolean relieves(Amounts freed, Amounts excess) {
        return (excess.offsetBytes() > 0 && freed.offsetBytes() > 0)
                || excess.groupBytes() > 0
                || excess.groupCount() > 0;
    }
}
