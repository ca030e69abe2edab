package io.kq.metadata.raft;

/**
 * Receives the leadership and membership events of one Raft group. The methods run on Ratis'
 * threads, so they must hand the event over to another thread and never block.
 */
public interface GroupEvents {

    /** This node leads and has applied the first entry of its term. */
    void onLeaderReady(long term);

    /** This node is no longer the leader. */
    void onNotLeader();

    /**
     * Ratis closed the group on its own: this node learned that it is no longer a voter, or the
     * process paused for too long.
     */
    void onClosed();

    /** The known leader has changed, possibly to none. */
    void onLeaderChanged();

    /** A voter configuration was applied. It may equal the previous one. */
    void onVotersChanged();
}
