package io.kq.metadata.balancer;

import io.kq.metadata.balance.ClusterUsage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.placement.MoveRules;
import io.kq.metadata.record.PartitionMove;
import java.time.Duration;
import java.util.ArrayList;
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

    /** The lags of one move. */
    private static final class Progress {
        private long lowestLag = Long.MAX_VALUE;

        /** A lag below this is progress. Above {@link #lowestLag} only after a setback. */
        private long lagToBeat = Long.MAX_VALUE;

        private long latestLag;
        private long highestLagSinceProgress;
        private long progressNanos;
        private boolean stalled;
        private boolean leaderless;

        Progress(long nowNanos) {
            progressNanos = nowNanos;
        }

        void report(long lag, long nowNanos) {
            latestLag = lag;
            lowestLag = Math.min(lowestLag, lag);
            highestLagSinceProgress = Math.max(highestLagSinceProgress, lag);
            if (lag < lagToBeat) {
                restartTimeout(nowNanos);
            }
        }

        /** A move that stalled for lack of a leader is not to blame, and gets another timeout. */
        void reportLeader(boolean hasLeader, long nowNanos) {
            if (stalled && leaderless && hasLeader) {
                restartTimeout(nowNanos);
            }
            leaderless = !hasLeader;
        }

        /**
         * Whether the lag has risen and is on its way back to its lowest, as after a burst of
         * writes or a restart of the target. A second setback before a new low does not count, or a
         * copy that keeps starting again would never stall.
         */
        boolean isRecovering() {
            return !stalled
                    && lagToBeat == lowestLag
                    && lowestLag < latestLag
                    && latestLag < highestLagSinceProgress;
        }

        void restartTimeout(long nowNanos) {
            lagToBeat = latestLag;
            highestLagSinceProgress = latestLag;
            progressNanos = nowNanos;
            stalled = false;
        }
    }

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
            Progress progress = moves.computeIfAbsent(move, started -> new Progress(nowNanos));
            progress.reportLeader(
                    image.partition(move.partition()).orElseThrow().hasLeader(), nowNanos);
            usage.copyLag(move.partition()).ifPresent(lag -> progress.report(lag, nowNanos));
            if (nowNanos - progress.progressNanos < timeout.toNanos()) {
                continue;
            }
            if (progress.isRecovering()) {
                progress.restartTimeout(nowNanos);
            } else {
                if (!progress.stalled) {
                    warn(move, image);
                }
                progress.stalled = true;
                suspects(move, image).forEach(id -> stalledNanos.put(id, nowNanos));
            }
        }
    }

    boolean isStalled(PartitionMove move) {
        Progress progress = moves.get(move);
        return progress != null && progress.stalled;
    }

    /** The stalled moves that are in progress because they cannot be reverted. */
    List<StalledMove> unrevertable(MetadataImage image) {
        List<StalledMove> found = new ArrayList<>();
        for (PartitionMove move : MoveRules.inProgress(image)) {
            PartitionImage partition = image.partition(move.partition()).orElseThrow();
            if (isStalled(move) && !MoveRules.canRevert(partition)) {
                List<Integer> awaited =
                        partition.hasLeader()
                                ? move.after().stream()
                                        .filter(id -> !partition.isr().contains(id))
                                        .toList()
                                : partition.originalReplicas();
                found.add(new StalledMove(RevertedMoves.name(move, image), awaited, 0));
            }
        }
        return found;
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
                "A move made no progress for balancer.move.timeout. Check its brokers, or raise"
                        + " balancer.rate and replication.catchup.rate partition={}-{} after={}"
                        + " isr={}",
                image.topicNames().get(move.partition().topicId()),
                move.partition().partition(),
                move.after(),
                image.partition(move.partition()).orElseThrow().isr());
    }
}
