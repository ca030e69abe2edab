package io.kq.metadata.balancer;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the moves that were reverted because they stalled, so that they are still reported
 * between two attempts. Not replicated. Loop thread only.
 */
final class RevertedMoves {

    /** The pause before the next attempt, that attempt, and its extension after a setback. */
    private static final int TIMEOUTS_REMEMBERED = 3;

    private record Revert(PartitionMove move, int count, long atNanos) {}

    private final Map<TopicIdPartition, Revert> reverts = new LinkedHashMap<>();

    void add(PartitionMove move, long nowNanos) {
        reverts.merge(
                move.partition(),
                new Revert(move, 1, nowNanos),
                (earlier, now) -> new Revert(move, earlier.count() + 1, nowNanos));
    }

    /** The cluster has become balanced without them. */
    void clear() {
        reverts.clear();
    }

    /** Forgets those that are old, have succeeded since or will not be tried again. */
    List<StalledMove> current(MetadataImage image, Duration timeout, long nowNanos) {
        long ageMaxNanos =
                timeout.multipliedBy(TIMEOUTS_REMEMBERED).plus(Planning.CHECK_INTERVAL).toNanos();
        reverts.values()
                .removeIf(revert ->
                        nowNanos - revert.atNanos() >= ageMaxNanos
                                || !isOutstanding(revert.move(), image));
        return reverts.values().stream()
                .map(revert ->
                        new StalledMove(
                                name(revert.move(), image),
                                revert.move().targets(),
                                revert.count()))
                .toList();
    }

    private static boolean isOutstanding(PartitionMove move, MetadataImage image) {
        return !image.balancer().pinned().contains(move.partition())
                && image.brokers().keySet().containsAll(move.targets())
                && image.partition(move.partition())
                        .filter(now -> now.originalReplicas().containsAll(move.before()))
                        .isPresent();
    }

    /** The topic must exist. */
    static TopicPartition name(PartitionMove move, MetadataImage image) {
        return new TopicPartition(
                image.topic(move.partition().topicId()).orElseThrow().name(),
                move.partition().partition());
    }
}
