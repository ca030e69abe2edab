package io.kq.broker.replication;

import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.ReplicaLink;
import io.kq.broker.partition.ReplicaSubscription;
import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;
import io.kq.protocol.RejectedException;

/**
 * One subscription of a stream: carries the leader's words into the session's drain, and the
 * follower's to the leader. Any thread.
 */
public final class ReplicaFeed implements ReplicaLink {

    private final ReplicaSession session;
    private final PartitionLeader leader;
    private final ReplicaSubscription asked;

    /** Set when the session serves it. */
    private volatile Runnable wake = () -> {};

    /** Whether the follower is to hear of watermarks without a record. */
    private volatile boolean watermarksDue = true;

    private volatile boolean hasConsumers;

    ReplicaFeed(ReplicaSession session, PartitionLeader leader, ReplicaSubscription asked) {
        this.session = session;
        this.leader = leader;
        this.asked = asked;
    }

    public PartitionLeader leader() {
        return leader;
    }

    /** The subscription's name on its stream, and its generation for the leader. */
    public long id() {
        return asked.generation();
    }

    /** The follower's broker id. */
    int replica() {
        return asked.replica();
    }

    void wokenBy(Runnable waking) {
        wake = waking;
    }

    boolean watermarksDue() {
        return watermarksDue;
    }

    /** To be called before they are sampled, so that a later move is not missed. */
    void tellsWatermarks() {
        watermarksDue = false;
    }

    /** Called for each acknowledgement, so it writes only a change. */
    void setHasConsumers(boolean has) {
        if (has != hasConsumers) {
            hasConsumers = has;
        }
    }

    @Override
    public boolean hasConsumers() {
        return hasConsumers;
    }

    /** Passes on how far the follower has the log. */
    void acknowledged(int leaderEpoch, long endOffset, long logStartOffset, boolean failed) {
        leader.acknowledged(
                new Acknowledged(
                        asked.replica(),
                        asked.brokerEpoch(),
                        asked.generation(),
                        leaderEpoch,
                        endOffset,
                        logStartOffset,
                        failed));
    }

    /** Nobody is pushed to any more. */
    void cancel() {
        leader.unsubscribe(this);
    }

    @Override
    public void onTaken(long fromOffset) {
        session.begin(this, fromOffset);
    }

    @Override
    public void onAppended() {
        wake.run();
    }

    @Override
    public void onWatermarksMoved() {
        watermarksDue = true;
        wake.run();
    }

    @Override
    public void onDiverged(int epoch, long endOffset) {
        session.diverged(this, epoch, endOffset);
    }

    @Override
    public void onEnded(RejectedException reason) {
        session.ended(this, reason);
    }
}
