package io.kq.metadata.raft;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * Decides when one follower starts an election after its leader has refused a connection. The
 * followers take turns, so that they do not split the vote. Pure.
 *
 * @param term the term of the lost leader
 * @param rank this follower's place among the successors (the voters other than the lost leader),
 *     from 0
 * @param turn the time that each successor has to itself
 */
record Succession(long term, int rank, int successorCount, Duration turn) {

    /**
     * How many turns each follower gets. One is not enough, because the first candidate is rejected
     * if the others have not noticed the loss yet.
     */
    private static final int ROUNDS = 2;

    /** What a follower does when its turn comes. */
    enum Step {
        /** Starts an election. */
        STAND,
        /** Skips this turn. */
        PASS,
        /** Takes no more turns, so that the ordinary election timeout applies. */
        END
    }

    /**
     * The follower's state at its turn.
     *
     * @param busy whether it is a candidate already, or is writing entries
     * @param quiet the time since it last heard from a leader, granted a pre-vote or lost an
     *     election
     */
    record Observation(long term, boolean knowsLeader, boolean busy, Duration quiet) {}

    /**
     * Computes this follower's place in the order of turns, which is the same order on every
     * successor.
     *
     * @param successors the voters without the lost leader, including {@code self}
     * @param rotation differs between groups, so that one voter does not become the leader of all
     *     of them
     */
    static Succession of(
            long term, String self, Collection<String> successors, int rotation, Duration turn) {
        List<String> order = successors.stream().sorted().toList();
        int rank = Math.floorMod((long) order.indexOf(self) + rotation, order.size());
        return new Succession(term, rank, order.size(), turn);
    }

    /** The time from the refusal to this follower's turn in a round, counted from 0. */
    Duration turnStart(int round) {
        return turn.multipliedBy((long) round * successorCount + rank);
    }

    Step step(int round, Observation now) {
        if (round >= ROUNDS || now.term() != term || now.knowsLeader()) {
            return Step.END;
        }
        // A candidate that has just got this follower's pre-vote is about to ask for its vote.
        boolean promised = !turnStart(round).isZero() && now.quiet().compareTo(turn) < 0;
        return now.busy() || promised ? Step.PASS : Step.STAND;
    }
}
