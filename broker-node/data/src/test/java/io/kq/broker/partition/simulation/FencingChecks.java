package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.broker.partition.core.leader.FollowerProgress;
import java.util.Objects;

/** Checks that no message of a past epoch, incarnation or subscription has an effect. */
final class FencingChecks {

    private FencingChecks() {}

    /** R11, R12: an acknowledgement is of the leader's epoch and of the incarnation it knows. */
    static void counted(Replica leader, int from, Message.Progress progress) {
        FollowerProgress known = Objects.requireNonNull(leader.leading()).state().follower(from);
        Violation.check(
                known != null
                        && progress.leaderEpoch() == leader.ledEpoch()
                        && progress.generation() == known.generation()
                        && progress.brokerEpoch() == known.brokerEpoch(),
                progress.leaderEpoch() == leader.ledEpoch() ? "R12" : "R11",
                () -> progress + " counted: " + leader);
    }

    /** R11: a follower takes words of its present subscription, of the leader that it knows. */
    static void believed(Replica follower, long generation, int leaderEpoch) {
        FollowerState state = Objects.requireNonNull(follower.following()).state();
        Violation.check(
                generation == state.generation() && leaderEpoch == state.leader().leaderEpoch(),
                "R11",
                () -> "words of g" + generation + " e" + leaderEpoch + " taken: " + follower);
    }
}
