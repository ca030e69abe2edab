package io.kq.broker.partition;

import io.kq.broker.partition.core.role.ReplicaState;
import io.kq.broker.partition.follower.PartitionFollower;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.EpochEnd;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.protocol.RejectedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a replica's log to the controller, which compares the logs to elect a leader when no
 * replica is known to be in sync. Any thread may call it.
 */
final class ReplicaReports {

    /** Bounds the size of a report. Logs diverge within their last few epochs, if at all. */
    private static final int EPOCHS_MAX = 32;

    private ReplicaReports() {}

    /**
     * Empty while the log is being opened or changed. Blocking: may sync it, and reads its epochs.
     */
    static Optional<ReplicaReport> of(@Nullable HostedPartition replica) {
        if (replica == null) {
            return Optional.empty();
        }
        int leaderEpoch = replica.leaderEpoch();
        return describe(replica).map(report -> report.madeIn(leaderEpoch));
    }

    private static Optional<ReplicaReport> describe(HostedPartition replica) {
        if (replica.isChangingLog()) {
            // By the time of the election the report would be of a log that no longer exists.
            return Optional.empty();
        }
        ReplicaState state = replica.state();
        ReplicaReport unreadable = state.reportUnreadable();
        PartitionLog log = replica.log().orElse(null);
        if (log == null) {
            return replica.hasFailed() ? Optional.of(unreadable) : Optional.empty();
        }
        if (log.damage().isPresent() || log.breaker().isTripped()) {
            return Optional.of(unreadable);
        }
        try {
            // An election would make this replica the only ISR member, and with flush=fsync a
            // member's records must be on disk.
            if (replica.syncsEachWrite()
                    && log.isWritable()
                    && log.durableEndOffset() < log.logEndOffset()) {
                log.flush();
            }
            return Optional.of(state.report(PartitionFollower.endsOf(log), recentEpochs(log)));
        } catch (RejectedException closedOrDamaged) {
            // The controller asks again, and by then the replica's state shows whether the log was
            // closed or is damaged.
            return Optional.empty();
        }
    }

    private static List<EpochStart> recentEpochs(PartitionLog log) {
        Deque<EpochStart> epochs = new ArrayDeque<>();
        int epoch = log.lastLeaderEpoch();
        while (epoch >= 0 && epochs.size() < EPOCHS_MAX) {
            EpochEnd previous = log.endOffsetForEpoch(epoch - 1);
            epochs.addFirst(new EpochStart(epoch, previous.endOffset()));
            epoch = previous.leaderEpoch();
        }
        return List.copyOf(epochs);
    }
}
