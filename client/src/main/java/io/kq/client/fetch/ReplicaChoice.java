package io.kq.client.fetch;

import io.kq.protocol.RejectedException;
import java.time.Duration;

/**
 * Which replica of one partition a consumer in a rack reads from (KIP-392). It names its rack to
 * the leader, which may send it to a follower. After a failure it reads from the leader without
 * naming the rack, for longer each time, so that a follower that only this consumer cannot reach
 * does not stop it. Pure; on the loop.
 */
final class ReplicaChoice {

    private static final int LEADER = -1;
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    /** As Kafka's consumer, which looks again after {@code metadata.max.age.ms}. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(5);

    private final String rack;
    private int follower = LEADER;
    private boolean paused;
    private Duration nextPause = PAUSE_MIN;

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
            nextPause = PAUSE_MIN;
        }
    }

    /** The next leader chooses anew. */
    void onLeaderChanged() {
        follower = LEADER;
        paused = false;
        nextPause = PAUSE_MIN;
    }

    /** Returns to the leader. Returns the time after which to call {@link #resume}. */
    Duration pause() {
        follower = LEADER;
        paused = true;
        Duration pause = nextPause;
        Duration doubled = pause.multipliedBy(2);
        nextPause = doubled.compareTo(PAUSE_MAX) < 0 ? doubled : PAUSE_MAX;
        return pause;
    }

    /** Whether it was still paused. */
    boolean resume() {
        boolean was = paused;
        paused = false;
        return was;
    }
}
