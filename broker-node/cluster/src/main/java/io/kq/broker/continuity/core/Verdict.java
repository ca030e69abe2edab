package io.kq.broker.continuity.core;

import java.util.List;

/**
 * What a voter that is about to start Raft has to do.
 *
 * @param nodeIds the nodes that the kind names, in ascending order
 */
public record Verdict(Kind kind, List<Integer> nodeIds) {

    /** The possible outcomes. */
    public enum Kind {
        /** No sign of a rollback of this disk. */
        START,
        /** This disk is rolled back, and the other voters hold all that it lost. */
        CATCH_UP,
        /** This disk is rolled back, and the operator accepts the loss. */
        OVERRIDE,
        /** Names the voters that have not responded, or cannot be counted. */
        AWAIT_VOTERS,
        /** Names the voters that are rolled back; without them there is no majority yet. */
        AWAIT_RECOVERY,
        /** Names the voter whose history on this disk differs from that on a running voter. */
        DIVERGED
    }

    public Verdict {
        nodeIds = nodeIds.stream().sorted().toList();
    }

    static Verdict of(Kind kind) {
        return new Verdict(kind, List.of());
    }
}
