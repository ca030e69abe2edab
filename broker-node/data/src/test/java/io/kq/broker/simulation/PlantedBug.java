package io.kq.broker.simulation;

import io.kq.broker.partition.core.leader.LeaderBugs;
import io.kq.log.compaction.CompactionPolicy;
import io.kq.runtime.SourceEdit;
import java.util.List;

/** A bug that the simulation must find. */
enum PlantedBug {
    NONE,
    /** The high watermark ignores the followers. */
    COMMIT_WITHOUT_FOLLOWERS,
    /** Logs are compared by their lengths, as before KIP-101. */
    MATCH_BY_LENGTH,
    FSYNC_DOES_NOTHING,
    /** A crashed broker registers as if it had stopped cleanly. */
    CRASH_REPORTED_AS_CLEAN,
    /** An object that a manifest lists is deleted. */
    LIVE_OBJECT_DELETED,
    /** A share state is confirmed although its write failed. */
    FAILED_STATE_WRITE_CONFIRMED,
    /** A record is archived although its dead letter was not written. */
    FAILED_DEAD_LETTER_CONFIRMED,
    /** A marker is confirmed although its write failed. */
    FAILED_MARKER_CONFIRMED,
    /** A late copy of a marker counts as the marker of the producer's current transaction. */
    LATE_MARKER_TAKEN_AS_NEW,
    /** A replaced producer keeps its epoch, and may open a transaction. */
    PRODUCER_NOT_FENCED,
    /** A read_committed fetch is served up to the high watermark. */
    READ_PAST_STABLE_OFFSET,
    /** A fetch omits the aborted transactions that began before its offset. */
    EARLIER_ABORTS_OMITTED,
    /** Compaction ignores {@code delete.retention.ms}. */
    TOMBSTONES_EXPIRE_AT_ONCE,
    /** Compaction removes tombstones that a replica has yet to copy. */
    LAGGING_REPLICA_IGNORED,
    /** The same, and the replica does not notice that it has missed them. */
    MISSED_TOMBSTONES_IGNORED,
    FOLLOWERS_NOT_COMPACTED;

    CompactionPolicy compactionPolicy(CompactionPolicy right) {
        return new CompactionPolicy(
                right.minDirtyRatio(),
                right.minLagMillis(),
                right.maxLagMillis(),
                this == TOMBSTONES_EXPIRE_AT_ONCE ? 0 : right.deleteRetentionMillis(),
                right.segmentBytes(),
                right.segmentAgeMillis(),
                this != LAGGING_REPLICA_IGNORED
                        && this != MISSED_TOMBSTONES_IGNORED
                        && right.hasReplicaBehind());
    }

    /** Empty for a bug that is planted in the simulation's own parts. */
    List<SourceEdit> edits() {
        return switch (this) {
            case COMMIT_WITHOUT_FOLLOWERS -> List.of(LeaderBugs.FOLLOWERS_IGNORED);
            case MATCH_BY_LENGTH -> List.of(LeaderBugs.MATCH_BY_LENGTH);
            case MISSED_TOMBSTONES_IGNORED ->
                    List.of(
                            new SourceEdit(
                                    "MissedTombstones",
                                    "batch.header().lacksTombstone()",
                                    "false"));
            default -> List.of();
        };
    }
}
