package io.kq.broker.partition.core.leader;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows in one leader epoch. Immutable; the next epoch starts with a new one.
 *
 * @param logStartOffset the log start as of the last deletion or subscription; every follower that
 *     joins the ISR must have reached it (rule 11)
 * @param logEndOffset offset that the next record gets
 * @param ownEndOffset end of what counts as this node's copy: the log end, or with {@code
 *     flush=fsync} the durable end. Invariant: {@code ownEndOffset <= logEndOffset}
 * @param highWatermark first offset not known to be on every member of the maximal ISR. Invariant:
 *     never falls, {@code highWatermark <= ownEndOffset}
 * @param isr what the metadata image shows
 * @param followers one for each replica but the leader, by id
 * @param pending what the leader proposed and may have been taken
 * @param storageFailed the leader's directory takes no more writes (rule 31)
 * @param controllerLost no controller has answered for a session's length (rule 28)
 * @param resigned the epoch is over: nothing has an effect any more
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
     * A leader at the start of its epoch: its log ends there.
     *
     * <p>A member of the ISR has on its disk what it heard to be committed. Who was elected
     * uncleanly may not have it there yet, and what it shows must outlive a power cut like anything
     * else that is committed.
     *
     * @param durableEndOffset what of its log is on the disk, or deleted: at least the log's start
     * @param knownHighWatermark what it last heard as a follower, or the log's start (rule 15)
     */
    public static LeaderState elected(
            LeaderTerm term,
            long durableEndOffset,
            long knownHighWatermark,
            IsrView isr,
            long nowNanos) {
        long end = term.epochStartOffset();
        long own = term.fsync() ? Math.min(durableEndOffset, end) : end;
        return new LeaderState(
                term,
                0,
                end,
                own,
                Math.min(knownHighWatermark, own),
                isr,
                unheard(term, isr, end, nowNanos),
                PendingIsr.NONE,
                false,
                false,
                false);
    }

    private static List<FollowerProgress> unheard(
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

    /** The follower with this id; null if it is none of this partition. */
    public @Nullable FollowerProgress follower(int replica) {
        for (int i = 0; i < followers.size(); i++) {
            if (followers.get(i).replica() == replica) {
                return followers.get(i);
            }
        }
        return null;
    }

    /** How far a replica counts, {@link FollowerProgress#NO_END} if it was not heard of. */
    public long endOf(int replica) {
        if (replica == term.nodeId()) {
            return ownEndOffset;
        }
        FollowerProgress progress = follower(replica);
        return progress == null ? FollowerProgress.NO_END : progress.endOffset();
    }

    /** Whether the replica may be in the ISR by a proposal that may have been taken (rule 12). */
    public boolean isProposed(int replica) {
        return pending.counts(replica);
    }

    /**
     * Whether this incarnation may lead some day without asking this leader: it must keep all that
     * is committed, and has it.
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
     * By follower, how many records of a log that begins at {@code start} it has not acknowledged.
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
     * Only committed records are deleted, and a deletion syncs the log. One that the replica began
     * in its previous role may end above the high watermark that this epoch started from.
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
        long own = term.fsync() ? ownEndOffset : end;
        return with(end, own, highWatermark, isr, progress, pending);
    }

    LeaderState withDurableEnd(long end) {
        long own =
                term.fsync() ? Math.max(ownEndOffset, Math.min(end, logEndOffset)) : ownEndOffset;
        return with(logEndOffset, own, highWatermark, isr, followers, pending);
    }

    /** What counted goes on counting: it was acknowledged as the settings were then. */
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

    LeaderState withIsr(IsrView view, List<FollowerProgress> progress, PendingIsr left) {
        return with(logEndOffset, ownEndOffset, highWatermark, view, progress, left);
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

    private LeaderState with(boolean failed, boolean lost, boolean over) {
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
                over);
    }
}
