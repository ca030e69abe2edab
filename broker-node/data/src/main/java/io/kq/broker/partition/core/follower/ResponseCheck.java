package io.kq.broker.partition.core.follower;

/** Decides whether a leader's message is current, or must be ignored (rule 9, R11). */
@FunctionalInterface
public interface ResponseCheck {

    /** Whether the follower accepts a message with this generation and leader epoch. */
    boolean accepts(FollowerState state, long generation, int leaderEpoch);

    /** The message must belong to the current subscription and the current leader epoch. */
    ResponseCheck STRICT =
            (state, generation, leaderEpoch) ->
                    state.isSubscribed()
                            && generation == state.generation()
                            && leaderEpoch == state.leader().leaderEpoch();
}
