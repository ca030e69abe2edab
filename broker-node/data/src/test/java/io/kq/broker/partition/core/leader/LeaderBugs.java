package io.kq.broker.partition.core.leader;

import io.kq.runtime.SourceEdit;

/** Bugs that several simulations plant in {@link LeaderCore}. */
public final class LeaderBugs {

    /** Proposed members do not hold the high watermark. */
    public static final SourceEdit PROPOSED_MEMBERS_IGNORED =
            new SourceEdit("LeaderCore", "state.isProposed(follower.replica())", "false");

    /** The high watermark moves whatever the size of the ISR. */
    public static final SourceEdit MIN_ISR_IGNORED =
            new SourceEdit("LeaderCore", "!state.isr().isEnough()", "false");

    /** The high watermark follows the leader alone. */
    public static final SourceEdit FOLLOWERS_IGNORED =
            new SourceEdit("LeaderCore", "replicatedEnd(changed)", "changed.ownEndOffset()");

    /** Logs are compared by their lengths. */
    public static final SourceEdit MATCH_BY_LENGTH =
            new SourceEdit(
                    "LeaderCore",
                    "isPrefixOfLeaderLog(input, state)",
                    "input.endOffset() <= state.logEndOffset()");

    /** A proposal with an unknown outcome counts as rejected. */
    public static final SourceEdit UNKNOWN_OUTCOME_FORGOTTEN =
            new SourceEdit("LeaderCore", "input.outcome() == Outcome.REFUSED", "true");

    private LeaderBugs() {}
}
