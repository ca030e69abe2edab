package io.kq.broker.partition;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.broker.partition.follower.FollowerFiles;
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
 * Performs the durable writes that an elected replica needs before it leads, so that a later
 * election can compare logs correctly. There are two. The <em>history mark</em> is a record saved
 * with the log that names the leader epoch whose history the log belongs to. A <em>late commit</em>
 * is announced to the controller if this leader may commit old records at offsets where a leader in
 * between wrote others. See rules 45 to 48 in docs/internals/replication.md.
 *
 * <p>Runs on the registry's event loop. The registry re-evaluates the replica's role whenever file
 * work finishes.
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
    void saveMark(LogHistory history, FollowerFiles files) {
        int epoch = leaderEpoch;
        marking = true;
        files.run(
                () -> {
                    try {
                        history.save(HistoryMark.reaching(epoch));
                    } catch (RejectedException e) {
                        LOG.error(
                                "Failed to save the leader epoch, leading without it partition={}"
                                        + " leaderEpoch={} reason={}",
                                name,
                                epoch,
                                e.getMessage());
                        retryLater(e, history, epoch, files);
                    }
                    marking = false;
                });
    }

    private void retryLater(
            RejectedException failure, LogHistory history, int epoch, FollowerFiles files) {
        // Only a full disk can recover without a restart.
        if (failure.code() == ErrorCode.DISK_FULL) {
            timers.schedule(MARK_RETRY, () -> files.run(() -> retry(history, epoch, files)));
        }
    }

    private void retry(LogHistory history, int epoch, FollowerFiles files) {
        if (epoch != leaderEpoch) {
            return;
        }
        try {
            history.retryFailedSave();
        } catch (RejectedException e) {
            retryLater(e, history, epoch, files);
        }
    }

    /**
     * Sends the proposal once per partition epoch. After a failure, empty file work makes the
     * registry re-evaluate the role, and so call this again.
     */
    void announce(IsrProposal lateCommit, FollowerFiles files) {
        if (announcedAt == lateCommit.partitionEpoch()) {
            return;
        }
        announcedAt = lateCommit.partitionEpoch();
        proposals.propose(
                lateCommit,
                outcome -> {
                    if (outcome != Outcome.TAKEN) {
                        timers.schedule(ANNOUNCEMENT_RETRY, () -> forget(lateCommit, files));
                    }
                });
    }

    private void forget(IsrProposal failed, FollowerFiles files) {
        if (announcedAt == failed.partitionEpoch()) {
            announcedAt = -1;
            files.run(() -> {});
        }
    }
}
