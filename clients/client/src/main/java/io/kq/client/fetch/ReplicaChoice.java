package io.kq.client.fetch;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Backoff;
import java.time.Duration;

/**
 * Which replica of one partition a consumer in a rack reads from (KIP-392). It names its rack to
 * the leader, which may send it to a follower. After a failure it reads from the leader without
 * naming the rack, for longer each time, so that a follower that only this consumer cannot reach
 * does not stop it. Pure; on the loop.
 */
final class ReplicaChoice {

    private static final int LEADER = -1;

    /** At most as long as Kafka's consumer, which looks again after {@code metadata.max.age.ms}. */
    private static final Backoff BACKOFF =
            new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

    private final String rack;
    private int follower = LEADER;
    private boolean paused;
    private int failures;

    /** With an empty rack, always the leader. */
    ReplicaChoice(String rack) {
        this.rack = rack;
    }

    /** The node to subscribe at. */
    int nodeId(int leaderId) {
        return isFollower() ? follower : leaderId;
    }

    /** The rack to name in the subscription; empty: none. */
    String rack() {
        return paused ? "" : rack;
    }

    boolean namesRack() {
        return !rack().isEmpty();
    }

    boolean isFollower() {
        return follower != LEADER;
    }

    /** Whether the leader's error names a follower, which is the choice from now on. */
    boolean follows(RejectedException error) {
        String id = error.metadata().get("replica_id");
        if (id == null || !namesRack() || isFollower()) {
            return false;
        }
        follower = Integer.parseInt(id);
        return true;
    }

    /** The follower works. */
    void onRecords() {
        if (isFollower()) {
            failures = 0;
        }
    }

    /** The next leader chooses anew. */
    void onLeaderChanged() {
        follower = LEADER;
        paused = false;
        failures = 0;
    }

    /** Returns to the leader. Returns the time after which to call {@link #resume}. */
    Duration pause() {
        follower = LEADER;
        paused = true;
        return BACKOFF.delay(failures++);
    }

    /** Whether it was still paused. */
    boolean resume() {
        boolean was = paused;
        paused = false;
        return was;
    }
}
