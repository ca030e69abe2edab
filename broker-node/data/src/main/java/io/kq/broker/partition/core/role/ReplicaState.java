package io.kq.broker.partition.core.role;

import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.core.follower.KnownWatermark;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.memory.ReplicaMemory;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.history.History;
import java.util.List;
import java.util.Optional;

/**
 * What a replica carries from one role to the next within a process.
 *
 * @param memory as of the last checkpoint; until the first one, what the previous process saved
 * @param watermark what the last role knew. The next one does not start below it
 * @param generation of its last subscription as a follower
 * @param restored whether {@code watermark} has been taken from {@code memory}
 * @param markTriedIn the last leader epoch for which it tried to save a leader's mark, or -1
 */
public record ReplicaState(
        ReplicaMemory memory,
        KnownWatermark watermark,
        long generation,
        boolean restored,
        int markTriedIn) {

    /** Before the first role in this process. */
    public static ReplicaState of(ReplicaMemory saved) {
        return new ReplicaState(saved, KnownWatermark.NONE, 0, false, -1);
    }

    /**
     * Resumes from the high watermark that the previous process saved. Only the first call does.
     */
    public ReplicaState resumed(LogEnds log, History history) {
        return restored
                ? this
                : new ReplicaState(
                        memory,
                        memory.restored(log.endOffset(), history),
                        generation,
                        true,
                        markTriedIn);
    }

    /** The log is deleted, and with it all that was known about it. */
    public ReplicaState withoutLog() {
        return new ReplicaState(ReplicaMemory.NONE, KnownWatermark.NONE, generation, restored, -1);
    }

    /** With what it knows as a follower. */
    public ReplicaState following(FollowerState follower) {
        KnownWatermark known = follower.watermark();
        if (follower.log().mark().startInferred() && known.offset() > watermark.offset()) {
            // No leader has told it that: it is the log start, which may be above what is
            // committed.
            known = watermark;
        }
        return new ReplicaState(memory, known, follower.generation(), restored, markTriedIn);
    }

    /** With what it knows as a leader. */
    public ReplicaState leading(int leaderEpoch, long highWatermark) {
        KnownWatermark known = new KnownWatermark(highWatermark, leaderEpoch, 0);
        return new ReplicaState(memory, known, generation, restored, markTriedIn);
    }

    /** An attempt to save the mark of this epoch's leader has ended, successfully or not. */
    public ReplicaState triedMark(int leaderEpoch) {
        return new ReplicaState(memory, watermark, generation, restored, leaderEpoch);
    }

    /** The state from which it follows. */
    public FollowerState asFollower(LogEnds log, boolean fsync) {
        long highWatermark = Math.max(watermark.offset(), log.startOffset());
        return FollowerState.of(log, fsync, generation, highWatermark, watermark.epoch());
    }

    /** The state from which it leads (rule 15). */
    public LeaderState asLeader(
            LeaderTerm term, LogEnds log, History history, IsrView isr, long nowNanos) {
        return LeaderState.elected(
                term,
                Math.max(log.durableEndOffset(), log.startOffset()),
                watermark.asLeader(term.leaderEpoch(), history, log.startOffset()),
                isr,
                nowNanos);
    }

    /** What a checkpoint would hold, apart from new outages. */
    public ReplicaMemory remembered() {
        return memory.knowing(watermark);
    }

    /** With its memory brought up to date for a checkpoint (rule 40). */
    public ReplicaState checkpointed(
            int nodeId, long logEndOffset, PartitionImage partition, MetadataImage image) {
        ReplicaMemory current = remembered().seeing(nodeId, logEndOffset, partition, image);
        return new ReplicaState(current, watermark, generation, restored, markTriedIn);
    }

    /** What it tells the controller about a readable log (rule 24). */
    public ReplicaReport report(LogEnds log, List<EpochStart> epochs) {
        return new ReplicaReport(
                true,
                log.startOffset(),
                log.endOffset(),
                log.lastEpoch(),
                epochs,
                remembered().knowledge(log.endOffset()),
                Optional.of(log.mark()));
    }

    /** What it tells the controller about a log that cannot be read. */
    public ReplicaReport reportUnreadable() {
        return ReplicaReport.unreadable(remembered().knowledge(-1));
    }
}
