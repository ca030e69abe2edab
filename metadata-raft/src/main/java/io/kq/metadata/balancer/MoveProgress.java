package io.kq.metadata.balancer;

import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.PartitionMove;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the moves that have stalled. A move progresses when its lag reaches a new low, so a large
 * copy may take any time, while one that cannot keep up with the producers stalls like one that
 * gets nothing. Not replicated: a new controller starts the timeouts again. Loop thread only.
 */
final class MoveProgress {

    private static final Logger LOG = LoggerFactory.getLogger(MoveProgress.class);

    private record Progress(long lowestLag, long atNanos, boolean stalled) {}

    private final Map<PartitionMove, Progress> moves = new HashMap<>();

    /** When a copy to each broker was last seen stalled. */
    private final Map<Integer, Long> stalledNanos = new HashMap<>();

    /** Takes the lags that {@code usage} has, and forgets the moves that have ended. */
    void observe(
            List<PartitionMove> inProgress,
            ClusterUsage usage,
            MetadataImage image,
            Duration timeout,
            long nowNanos) {
        moves.keySet().retainAll(Set.copyOf(inProgress));
        for (PartitionMove move : inProgress) {
            long lag = usage.copyLag(move.partition()).orElse(Long.MAX_VALUE);
            Progress last = moves.get(move);
            if (last == null || lag < last.lowestLag()) {
                moves.put(move, new Progress(lag, nowNanos, false));
            } else if (nowNanos - last.atNanos() >= timeout.toNanos()) {
                if (!last.stalled()) {
                    warn(move, image);
                }
                moves.put(move, new Progress(last.lowestLag(), last.atNanos(), true));
                suspects(move, image).forEach(id -> stalledNanos.put(id, nowNanos));
            }
        }
    }

    boolean isStalled(PartitionMove move) {
        Progress progress = moves.get(move);
        return progress != null && progress.stalled();
    }

    /** The brokers to which a copy has stalled within the last {@code timeout}. */
    Set<Integer> stalledTargets(Duration timeout, long nowNanos) {
        stalledNanos.values().removeIf(atNanos -> nowNanos - atNanos >= timeout.toNanos());
        return new TreeSet<>(stalledNanos.keySet());
    }

    /** The targets that could have caught up: they are active and have a leader to copy from. */
    private static List<Integer> suspects(PartitionMove move, MetadataImage image) {
        PartitionImage partition = image.partition(move.partition()).orElseThrow();
        return move.targets().stream()
                .filter(id -> partition.hasLeader() && image.isActive(id))
                .filter(id -> !partition.isr().contains(id))
                .toList();
    }

    private static void warn(PartitionMove move, MetadataImage image) {
        LOG.warn(
                "A move made no progress for balancer.move.timeout partition={}-{} after={} isr={}",
                image.topicNames().get(move.partition().topicId()),
                move.partition().partition(),
                move.after(),
                image.partition(move.partition()).orElseThrow().isr());
    }
}
