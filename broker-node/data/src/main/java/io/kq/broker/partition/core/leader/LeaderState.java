package io.kq.broker.partition.core.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of a leader in one leader epoch. Each epoch starts with a new one.
 *
 * @param logStartOffset the log start as of the last deletion or subscription; every follower that
 *     joins the ISR must have reached it (rule 11)
 * @param logEndOffset the offset of the next record
 * @param ownEndOffset the end of the leader's own copy: the log end, or with {@code flush=fsync}
 *     the durable end. Invariant: {@code ownEndOffset <= logEndOffset}
 * @param highWatermark the first offset that is not known to be on every member of the maximal ISR.
 *     Invariant: it never decreases, and {@code highWatermark <= ownEndOffset}
 * @param isr the ISR and the replicas in the metadata image
 * @param followers the progress of each replica other than the leader
 * @param pending the ISR proposals that the controller may have accepted
 * @param storageFailed the leader's directory accepts no more writes (rule 31)
 * @param controllerLost no controller has responded for a session timeout (rule 28)
 * @param resigned the epoch has ended, and the state no longer changes
 */
public record LeaderState(
        LeaderTerm term,
        long logStartOffset,
        long logEndOffset,
        long ownEndOffset,
        long highWatermark,
        IsrView isr,
        List<FollowerProgress> followers,
        PendingIsr pending,
        boolean storageFailed,
        boolean controllerLost,
        boolean resigned) {

    public LeaderState {
        followers = List.copyOf(followers);
    }

    /**
     * The state of a new leader, whose log ends at the start of its epoch.
     *
     * <p>With {@code flush=fsync}, the high watermark is capped at the durable end. An ISR member
     * has synced all that it knows to be committed, but the winner of an unclean election may not
     * have, and the records that it exposes must survive a power failure.
     *
     * @param durableEndOffset the offset below which the log is synced or deleted; at least the log
     *     start
     * @param knownHighWatermark the last one that it learned as a follower, or the log start (rule
     *     15)
     */
    public static LeaderState elected(
            LeaderTerm term,
            long durableEndOffset,
            long knownHighWatermark,
            IsrView isr,
            long nowNanos) {
        long end = term.epochStartOffset();
        long ownEnd = term.fsync() ? Math.min(durableEndOffset, end) : end;
        return new LeaderState(
                term,
                0,
                end,
                ownEnd,
                Math.min(knownHighWatermark, ownEnd),
                isr,
                initialProgress(term, isr, end, nowNanos),
                PendingIsr.NONE,
                false,
                false,
                false);
    }

    private static List<FollowerProgress> initialProgress(
            LeaderTerm term, IsrView isr, long logEnd, long nowNanos) {
        List<FollowerProgress> all = new ArrayList<>();
        for (ReplicaView view : isr.replicas()) {
            if (view.replica() != term.nodeId()) {
                all.add(
                        FollowerProgress.unheard(
                                view.replica(), view.brokerEpoch(), logEnd, nowNanos));
            }
        }
        return all;
    }

    /** The follower with this id, or null if the partition has none. */
    public @Nullable FollowerProgress follower(int replica) {
        for (int i = 0; i < followers.size(); i++) {
            if (followers.get(i).replica() == replica) {
                return followers.get(i);
            }
        }
        return null;
    }

    /** A replica's acknowledged end, or {@link FollowerProgress#NO_END} if it has none. */
    public long endOf(int replica) {
        if (replica == term.nodeId()) {
            return ownEndOffset;
        }
        FollowerProgress progress = follower(replica);
        return progress == null ? FollowerProgress.NO_END : progress.endOffset();
    }

    /** Whether the replica is in a proposal that the controller may have accepted (rule 12). */
    public boolean isProposed(int replica) {
        return pending.counts(replica);
    }

    /**
     * Whether the controller could elect this incarnation without this leader's involvement. Such a
     * replica has all committed records, and must keep them.
     */
    boolean mayLead(int replica, long brokerEpoch) {
        return isr.committed().contains(replica)
                || isr.eligible().contains(replica)
                || pending.names(new IsrProposal.Member(replica, brokerEpoch));
    }

    /**
     * The offset before which every replica that may lead has durably deleted its records. Empty
     * below {@code min.insync.replicas}, when eligible replicas outside the ISR may lead too.
     */
    public OptionalLong lowWatermark() {
        if (!isr.isEnough()) {
            return OptionalLong.empty();
        }
        long least = logStartOffset;
        for (FollowerProgress follower : followers) {
            if (isr.committed().contains(follower.replica()) || isProposed(follower.replica())) {
                least = Math.min(least, follower.logStartOffset());
            }
        }
        return OptionalLong.of(least);
    }

    /**
     * Each follower's lag in records. One that has acknowledged nothing lags from {@code start}.
     */
    public Map<Integer, Long> lags(long start) {
        Map<Integer, Long> lags = new TreeMap<>();
        for (FollowerProgress follower : followers) {
            long end = follower.hasAcknowledged() ? follower.endOffset() : start;
            lags.put(follower.replica(), Math.max(0, logEndOffset - end));
        }
        return lags;
    }

    /**
     * Advances the log start, and raises the leader's own end and the high watermark to at least
     * that offset. This is safe because only committed records are deleted, and a deletion syncs
     * the log. It is needed because a deletion that began in the replica's previous role may end
     * above this epoch's initial high watermark.
     */
    LeaderState withLogStart(long offset) {
        return new LeaderState(
                term,
                Math.max(logStartOffset, offset),
                logEndOffset,
                Math.max(ownEndOffset, offset),
                Math.max(highWatermark, offset),
                isr,
                followers,
                pending,
                storageFailed,
                controllerLost,
                resigned);
    }

    LeaderState withLogEnd(long end, List<FollowerProgress> progress) {
        long ownEnd = term.fsync() ? ownEndOffset : end;
        return with(end, ownEnd, highWatermark, isr, progress, pending);
    }

    LeaderState withDurableEnd(long end) {
        long ownEnd =
                term.fsync() ? Math.max(ownEndOffset, Math.min(end, logEndOffset)) : ownEndOffset;
        return with(logEndOffset, ownEnd, highWatermark, isr, followers, pending);
    }

    /**
     * Applies a change of {@code flush}. Turning fsync on does not lower the leader's own end,
     * because earlier records were acknowledged under the previous setting.
     */
    LeaderState withFsync(boolean fsync) {
        return new LeaderState(
                new LeaderTerm(term.nodeId(), term.leaderEpoch(), term.epochStartOffset(), fsync),
                logStartOffset,
                logEndOffset,
                fsync ? ownEndOffset : logEndOffset,
                highWatermark,
                isr,
                followers,
                pending,
                storageFailed,
                controllerLost,
                resigned);
    }

    LeaderState withHighWatermark(long offset) {
        return with(logEndOffset, ownEndOffset, offset, isr, followers, pending);
    }

    LeaderState withIsr(IsrView view, List<FollowerProgress> progress, PendingIsr proposals) {
        return with(logEndOffset, ownEndOffset, highWatermark, view, progress, proposals);
    }

    LeaderState withFollower(FollowerProgress changed) {
        List<FollowerProgress> all = new ArrayList<>(followers);
        all.replaceAll(f -> f.replica() == changed.replica() ? changed : f);
        return with(logEndOffset, ownEndOffset, highWatermark, isr, all, pending);
    }

    LeaderState withPending(PendingIsr changed) {
        return with(logEndOffset, ownEndOffset, highWatermark, isr, followers, changed);
    }

    LeaderState withStorageFailed(boolean failed) {
        return with(failed, controllerLost, resigned);
    }

    LeaderState withControllerLost(boolean lost) {
        return with(storageFailed, lost, resigned);
    }

    LeaderState withResigned() {
        return with(storageFailed, controllerLost, true);
    }

    private LeaderState with(
            long logEnd,
            long ownEnd,
            long watermark,
            IsrView view,
            List<FollowerProgress> progress,
            PendingIsr proposals) {
        return new LeaderState(
                term,
                logStartOffset,
                logEnd,
                ownEnd,
                watermark,
                view,
                progress,
                proposals,
                storageFailed,
                controllerLost,
                resigned);
    }

    private LeaderState with(boolean failed, boolean lost, boolean hasResigned) {
        return new LeaderState(
                term,
                logStartOffset,
                logEndOffset,
                ownEndOffset,
                highWatermark,
                isr,
                followers,
                pending,
                failed,
                lost,
                hasResigned);
    }
}
