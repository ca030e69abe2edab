package io.kq.broker.partition.core.follower;

import io.kq.broker.partition.core.follower.FollowerInput.Diverged;

/** Computes the offset to which a follower truncates a diverging log (rule 6). */
@FunctionalInterface
public interface Truncation {

    /** The log end offset after the truncation. */
    long point(Diverged diverged, FollowerState state);

    /**
     * The lesser of the epoch's end in the leader's log, and the end of the largest epoch not above
     * it in the follower's (KIP-101, KIP-279). It is never based on the high watermark, which may
     * lag behind committed records. A leader without such an epoch sends its log start, before
     * which nothing can be compared or is needed.
     */
    Truncation BY_EPOCH =
            (diverged, state) ->
                    diverged.epoch() < 0
                            ? diverged.endOffset()
                            : Math.min(diverged.endOffset(), diverged.ownEpochEnd());
}
