package io.kq.broker.partition.core.role;

import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.core.follower.KnownWatermark;
import io.kq.broker.partition.core.follower.LogEnds;
import io.kq.broker.partition.core.leader.IsrView;
import io.kq.broker.partition.core.leader.LeaderState;
import io.kq.broker.partition.core.leader.LeaderTerm;
import io.kq.broker.partition.core.memory.CheckpointEntry;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.decision.ReplicaReport.EpochStart;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.history.History;
import java.util.List;
import java.util.Optional;

/**
 * The immutable state that a replica keeps across role changes within one process.
 *
 * @param memory its entry in the last checkpoint, initially the one that the previous process saved
 * @param watermark the high watermark of its last role, from which the next role starts
 * @param generation the sequence number of its last subscription as a follower
 * @param restored whether {@code watermark} has been initialized from {@code memory}
 * @param markTriedIn the last leader epoch for which it tried to save its history mark (the record
 *     of the epoch that its log belongs to) as the leader, or -1
 */
public record ReplicaState(
        CheckpointEntry memory,
        KnownWatermark watermark,
        long generation,
        boolean restored,
        int markTriedIn) {

    /** Before the first role in this process. */
    public static ReplicaState of(CheckpointEntry saved) {
        return new ReplicaState(saved, KnownWatermark.NONE, 0, false, -1);
    }

    /** Restores the high watermark that the previous process saved. Later calls have no effect. */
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

    /**
     * Returns the state after the log was deleted, which forgets the high watermark and the
     * checkpoint entry.
     */
    public ReplicaState withoutLog() {
        return new ReplicaState(
                CheckpointEntry.NONE, KnownWatermark.NONE, generation, restored, -1);
    }

    /** Takes over a follower's high watermark and generation. */
    public ReplicaState following(FollowerState follower) {
        KnownWatermark known = follower.watermark();
        if (follower.log().mark().startInferred() && known.offset() > watermark.offset()) {
            // No leader sent this offset. It comes from a log start that was inferred from the
            // remaining files, and may be uncommitted.
            known = watermark;
        }
        return new ReplicaState(memory, known, follower.generation(), restored, markTriedIn);
    }

    /** Takes over a leader's high watermark. */
    public ReplicaState leading(int leaderEpoch, long highWatermark) {
        KnownWatermark known = new KnownWatermark(highWatermark, leaderEpoch, 0);
        return new ReplicaState(memory, known, generation, restored, markTriedIn);
    }

    /** An attempt to save the mark of this epoch's leader has ended, successfully or not. */
    public ReplicaState triedMark(int leaderEpoch) {
        return new ReplicaState(memory, watermark, generation, restored, leaderEpoch);
    }

    /** The initial state of its follower role. */
    public FollowerState asFollower(LogEnds log, boolean fsync) {
        long highWatermark = Math.max(watermark.offset(), log.startOffset());
        return FollowerState.of(log, fsync, generation, highWatermark, watermark.epoch());
    }

    /** The initial state of its leader role, with the high watermark that it knows (rule 15). */
    public LeaderState asLeader(
            LeaderTerm term, LogEnds log, History history, IsrView isr, long nowNanos) {
        return LeaderState.elected(
                term,
                Math.max(log.durableEndOffset(), log.startOffset()),
                watermark.asLeader(term.leaderEpoch(), history, log.startOffset()),
                isr,
                nowNanos);
    }

    /**
     * The replica's checkpoint entry with the current high watermark. New outages are not included.
     */
    public CheckpointEntry remembered() {
        return memory.knowing(watermark);
    }

    /** Updates {@link #memory} with the high watermark and outages, for a checkpoint (rule 40). */
    public ReplicaState checkpointed(
            int nodeId, long logEndOffset, PartitionImage partition, MetadataImage image) {
        CheckpointEntry current = remembered().seeing(nodeId, logEndOffset, partition, image);
        return new ReplicaState(current, watermark, generation, restored, markTriedIn);
    }

    /** Its report to the controller on a readable log (rule 24). */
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

    /** Its report to the controller on a log that cannot be read. */
    public ReplicaReport reportUnreadable() {
        return ReplicaReport.unreadable(remembered().knowledge(-1));
    }
}
