package io.kq.broker.partition.core.role;

import io.kq.broker.partition.core.follower.FollowedLeader;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.decision.IsrProposal.Member;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.TopicIdPartition;
import java.util.List;
import java.util.Objects;

/**
 * The next step of a replica with an open log towards the role that the image gives it. The caller
 * executes the step and calls {@link #next} again, until the result is {@link #FOLLOW}, {@link
 * #WAIT} or {@link #KEEP_LEADING}. It also calls it whenever the replica's disk I/O finishes.
 */
public enum RoleChange {
    /** Resign as leader. */
    RESIGN,
    /** Follow the {@link #leaderToFollow leader}, which may be nobody. */
    FOLLOW,
    /** Tell the follower that it follows nobody, and drop it unless it is changing its log. */
    STOP_FOLLOWING,
    /** Wait for disk I/O to finish. */
    WAIT,
    /**
     * Replace the log with one that starts at the end of the uploaded records, unless it already
     * reaches that offset and agrees with them.
     */
    ALIGN_WITH_TIER,
    /**
     * Sync the log, and save its history mark: a record of this leader epoch, which later elections
     * use to compare logs.
     */
    SAVE_HISTORY_MARK,
    /** Send the controller its {@link #lateCommit}, and wait for the image that shows it. */
    ANNOUNCE_LATE_COMMIT,
    /** Begin to lead. */
    LEAD,
    /** Remain the leader, and apply the current ISR. */
    KEEP_LEADING;

    /**
     * What the replica is doing.
     *
     * @param ledEpoch -1 if it does not lead
     * @param follows whether it has a follower, even one that follows nobody
     * @param marking whether a leader's mark is being saved, or its log aligned with the tier
     * @param tierUnchecked the partition has a remote tier, and the log has not been aligned with
     *     it in this leader epoch
     */
    public record Activity(int ledEpoch, boolean follows, boolean marking, boolean tierUnchecked) {

        /** In a partition without a remote tier. */
        public Activity(int ledEpoch, boolean follows, boolean marking) {
            this(ledEpoch, follows, marking, false);
        }
    }

    /** The next step of the replica on {@code nodeId}. */
    public static RoleChange next(
            int nodeId,
            PartitionImage partition,
            Activity activity,
            ReplicaState state,
            LogEnds log,
            int metadataVersion) {
        boolean elected = partition.leader() == nodeId;
        if (activity.ledEpoch() >= 0) {
            return elected && activity.ledEpoch() == partition.leaderEpoch()
                    ? KEEP_LEADING
                    : RESIGN;
        }
        if (activity.marking()) {
            return WAIT;
        }
        if (!elected) {
            return FOLLOW;
        }
        if (activity.follows()) {
            return STOP_FOLLOWING;
        }
        if (activity.tierUnchecked()) {
            return ALIGN_WITH_TIER;
        }
        if (needsMark(partition, state, log)) {
            return SAVE_HISTORY_MARK;
        }
        return Capability.LOG_HISTORIES.isSupportedAt(metadataVersion)
                        && needsAnnouncement(partition, state, log)
                ? ANNOUNCE_LATE_COMMIT
                : LEAD;
    }

    /**
     * Proposes the unchanged ISR, so that the controller records that this leader may commit
     * records of earlier epochs (rule 47 in docs/internals/replication.md).
     */
    public static IsrProposal lateCommit(TopicIdPartition id, int leaderEpoch, IsrView isr) {
        List<Member> members =
                isr.committed().stream()
                        .map(member ->
                                new Member(
                                        member,
                                        Objects.requireNonNull(isr.replica(member)).brokerEpoch()))
                        .toList();
        return new IsrProposal(
                id.topicId(), id.partition(), leaderEpoch, isr.partitionEpoch(), members, true);
    }

    /**
     * The leader in the image, or {@link FollowedLeader#NOBODY} if there is none or it is the
     * replica on {@code nodeId}.
     */
    public static FollowedLeader leaderToFollow(int nodeId, PartitionImage partition) {
        boolean other = partition.hasLeader() && partition.leader() != nodeId;
        return new FollowedLeader(
                other ? partition.leader() : FollowedLeader.NOBODY,
                partition.leaderEpoch(),
                partition.history());
    }

    /**
     * Whether the replica must try to save a history mark before it leads. It tries once per epoch
     * and leads even if that fails: without the mark, a later comparison of logs is at worst
     * undecidable, and on a full disk only a leader can delete records to free space.
     */
    private static boolean needsMark(PartitionImage partition, ReplicaState state, LogEnds log) {
        return state.markTriedIn() < partition.leaderEpoch()
                && (!partition.history().includes(log.mark())
                        || log.mark().startInferred()
                        || mayCommitOldRecords(partition, state, log)
                        || hidesLateCommit(partition, log));
    }

    /**
     * Whether the log does not show the epoch of the last late commit. The replicas whose marks
     * show it can be moved away, and a restore from a backup can forget the metadata's record.
     */
    private static boolean hidesLateCommit(PartitionImage partition, LogEnds log) {
        int shown = Math.max(log.mark().completeEpoch(), log.lastEpoch());
        return partition.lateCommitEpoch() > Math.max(0, shown);
    }

    /**
     * Whether the controller must still be told of a late commit. It has already recorded the epoch
     * of an unclean election.
     */
    private static boolean needsAnnouncement(
            PartitionImage partition, ReplicaState state, LogEnds log) {
        return partition.lateCommitEpoch() < partition.leaderEpoch()
                && !partition.history().beganIn(partition.leaderEpoch())
                && mayCommitOldRecords(partition, state, log);
    }

    /**
     * Whether this leader may commit old records at offsets where the leader of an epoch that it
     * missed wrote others (a <em>late commit</em>, rule 46). That also applies to a single replica,
     * because a removed one can return with its disk.
     */
    private static boolean mayCommitOldRecords(
            PartitionImage partition, ReplicaState state, LogEnds log) {
        int epoch = partition.leaderEpoch();
        long committed = state.watermark().asLeader(epoch, partition.history(), log.startOffset());
        return committed < log.endOffset()
                && Math.max(state.watermark().epoch(), log.lastEpoch()) < epoch - 1;
    }
}
