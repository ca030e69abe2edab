package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.broker.partition.isr.Proposals;
import io.kq.log.LogHistory;
import io.kq.metadata.decision.IsrProposal;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.history.HistoryMark;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the two durable writes that an elected replica may need before it leads. If all in-sync
 * replicas later crash, the controller elects a leader by comparing their logs, and the epochs of
 * the batches alone do not always show which log has the committed records.
 *
 * <p>First, the replica saves a {@link HistoryMark}: a small file beside the log, which says that
 * this log reached the start of this leader epoch, even if no batch of the epoch is ever appended.
 *
 * <p>Second, it may have uncommitted records of an old epoch, at offsets where the leader of an
 * epoch that it missed wrote other records. Committing them now is a <em>late commit</em>. That
 * other leader's log would look newer and yet lack them, so the replica first has the controller
 * record the late commit. Rules 45 to 48 in docs/internals/replication.md have the details.
 *
 * <p>Runs on the event loop of the {@link PartitionRegistry}, which re-evaluates the replica's role
 * after each of its disk I/O tasks.
 */
final class LeaderPreparation {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderPreparation.class);

    private static final Duration MARK_RETRY = Duration.ofSeconds(1);
    private static final Duration ANNOUNCEMENT_RETRY = Duration.ofMillis(250);

    private final TopicPartition name;
    private final EventLoop timers;
    private final Proposals proposals;

    /** The partition's newest leader epoch. Read by the thread that repeats a save. */
    private volatile int leaderEpoch = -1;

    /**
     * Whether the first attempt to save a mark is in progress. Cleared by the thread that makes it.
     */
    private volatile boolean marking;

    /** The partition epoch of the announcement that is in flight or was accepted, or -1. */
    private int announcedAt = -1;

    LeaderPreparation(TopicPartition name, EventLoop timers, Proposals proposals) {
        this.name = name;
        this.timers = timers;
        this.proposals = proposals;
    }

    /**
     * Records the leader epoch in the newest image, which stops the retries of an earlier epoch's
     * mark.
     */
    void setLeaderEpoch(int epoch) {
        leaderEpoch = epoch;
    }

    boolean isMarking() {
        return marking;
    }

    /**
     * Saves the history mark for the current leader epoch. If the disk is full, the replica leads
     * without it and the save is retried.
     */
    void saveMark(LogHistory history, ReplicaIo io) {
        int epoch = leaderEpoch;
        marking = true;
        io.run(() -> {
            try {
                history.save(HistoryMark.reaching(epoch));
            } catch (RejectedException e) {
                LOG.error(
                        "Failed to save the leader epoch, leading without it partition={}"
                                + " leaderEpoch={} reason={}",
                        name,
                        epoch,
                        e.getMessage());
                retryLater(e, history, epoch, io);
            }
            marking = false;
        });
    }

    private void retryLater(
            RejectedException failure, LogHistory history, int epoch, ReplicaIo io) {
        // Only a full disk can recover without a restart.
        if (failure.code() == ErrorCode.DISK_FULL) {
            timers.schedule(MARK_RETRY, () -> io.run(() -> retry(history, epoch, io)));
        }
    }

    private void retry(LogHistory history, int epoch, ReplicaIo io) {
        if (epoch != leaderEpoch) {
            return;
        }
        try {
            history.retryFailedSave();
        } catch (RejectedException e) {
            retryLater(e, history, epoch, io);
        }
    }

    /**
     * Asks the controller to record a late commit, once per partition epoch. Unless it accepts, the
     * request is repeated after a backoff.
     */
    void announce(IsrProposal lateCommit, ReplicaIo io) {
        if (announcedAt == lateCommit.partitionEpoch()) {
            return;
        }
        announcedAt = lateCommit.partitionEpoch();
        proposals.propose(
                lateCommit,
                outcome -> {
                    if (outcome != Outcome.TAKEN) {
                        timers.schedule(ANNOUNCEMENT_RETRY, () -> announceAgain(lateCommit, io));
                    }
                });
    }

    private void announceAgain(IsrProposal failed, ReplicaIo io) {
        if (announcedAt == failed.partitionEpoch()) {
            announcedAt = -1;
            // After any task the registry re-evaluates the role, which calls announce again.
            io.run(() -> {});
        }
    }
}
