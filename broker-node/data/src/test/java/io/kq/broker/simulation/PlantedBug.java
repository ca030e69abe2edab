package io.kq.broker.simulation;

import io.kq.broker.partition.core.leader.LeaderRules;
import io.kq.broker.partition.core.leader.LeaderState;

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
    FAILED_DEAD_LETTER_CONFIRMED;

    LeaderRules leaderRules() {
        LeaderRules right = LeaderRules.STANDARD;
        return new LeaderRules(
                this == COMMIT_WITHOUT_FOLLOWERS
                        ? LeaderState::ownEndOffset
                        : right.highWatermark(),
                this == MATCH_BY_LENGTH
                        ? (asked, state) -> asked.endOffset() <= state.logEndOffset()
                        : right.match(),
                right.acks(),
                right.join(),
                right.readers(),
                right.unknownOutcome(),
                right.epochEnd());
    }
}
