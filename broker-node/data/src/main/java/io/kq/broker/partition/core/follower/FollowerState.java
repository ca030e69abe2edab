package io.kq.broker.partition.core.follower;

/**
 * The immutable state of a follower. It is carried across leader changes for as long as the replica
 * follows.
 *
 * @param leader the leader in the metadata image
 * @param phase the state of replication from that leader
 * @param generation the generation of the latest subscription; each subscription adds one
 * @param retry in {@link Phase#PAUSING}, when to subscribe again
 * @param log the offsets of the follower's own log
 * @param watermark the high watermark that it knows
 * @param fsync whether it acknowledges only synced records
 * @param storageFailed the data directory accepts no more writes
 */
public record FollowerState(
        FollowedLeader leader,
        Phase phase,
        long generation,
        Retry retry,
        LogEnds log,
        KnownWatermark watermark,
        boolean fsync,
        boolean storageFailed) {

    /** The state of replication from the current leader. */
    public enum Phase {
        /** There is no leader, or the disk has failed. */
        IDLE,
        /** The subscription was sent, and the leader has not responded yet. */
        SUBSCRIBING,
        /** The leader has accepted the subscription and pushes records. */
        FOLLOWING,
        /**
         * The log is being truncated or replaced, or its history mark is being saved. Nothing is
         * appended meanwhile.
         */
        TRUNCATING,
        /** The subscription was rejected or lost. The follower backs off before the next. */
        PAUSING,
        /** Replication has stopped, because it would truncate committed records (rule 7). */
        HALTED
    }

    /**
     * The state of a follower that has no leader yet.
     *
     * @param generation the generation of the replica's previous subscription, or 0
     * @param knownHighWatermark the high watermark from its previous role, or the log start
     * @param watermarkEpoch the leader epoch in which it learned that, or -1 if unknown
     */
    public static FollowerState of(
            LogEnds log,
            boolean fsync,
            long generation,
            long knownHighWatermark,
            int watermarkEpoch) {
        return new FollowerState(
                FollowedLeader.UNKNOWN,
                Phase.IDLE,
                generation,
                Retry.NONE,
                log,
                new KnownWatermark(knownHighWatermark, watermarkEpoch, 0),
                fsync,
                false);
    }

    /** First offset that is not known to be committed. */
    public long highWatermark() {
        return watermark.offset();
    }

    /** The offset that it may acknowledge: the log end, or with fsync the durable end. */
    public long acknowledgedEnd() {
        return fsync ? Math.min(log.durableEndOffset(), log.endOffset()) : log.endOffset();
    }

    boolean isSubscribed() {
        return phase == Phase.SUBSCRIBING || phase == Phase.FOLLOWING;
    }

    FollowerState with(Phase next) {
        return with(leader, next, generation, retry);
    }

    FollowerState withLeader(FollowedLeader next) {
        return with(next, phase, generation, Retry.NONE);
    }

    FollowerState pausing(long nowNanos, long maxBackoffNanos) {
        return with(leader, Phase.PAUSING, generation, retry.after(nowNanos, maxBackoffNanos));
    }

    FollowerState subscribing() {
        return with(leader, Phase.SUBSCRIBING, generation + 1, retry).with(log, watermark.untold());
    }

    FollowerState with(LogEnds changed, KnownWatermark known) {
        return new FollowerState(
                leader, phase, generation, retry, changed, known, fsync, storageFailed);
    }

    FollowerState withDisk(boolean nowFsync, boolean nowFailed) {
        return new FollowerState(
                leader, phase, generation, retry, log, watermark, nowFsync, nowFailed);
    }

    private FollowerState with(
            FollowedLeader newLeader, Phase next, long newGeneration, Retry newRetry) {
        return new FollowerState(
                newLeader, next, newGeneration, newRetry, log, watermark, fsync, storageFailed);
    }
}
