package io.kq.broker.partition.simulation;

import io.kq.broker.partition.core.follower.FollowerState;
import io.kq.protocol.tier.TierPointer;
import java.util.Optional;

/** The ports through which a replica reports what it does: each is checked against the truth. */
abstract class CheckedPorts implements ReplicaPorts {

    private final SimulatedNode node;
    private final World world;

    CheckedPorts(SimulatedNode node, World world) {
        this.node = node;
        this.world = world;
    }

    /** An operator is going to discard the halted replica. */
    abstract void discardSoon(int partition);

    @Override
    public void counted(Replica replica, int from, Message.Progress progress) {
        FencingChecks.counted(replica, from, progress);
    }

    @Override
    public void believed(Replica replica, long generation, int leaderEpoch) {
        FencingChecks.believed(replica, generation, leaderEpoch);
    }

    @Override
    public void acknowledged(Replica replica, Waiting waiting) {
        world.acknowledged(replica, waiting);
    }

    @Override
    public void abandoned(Replica replica, Waiting waiting) {
        world.sometimes(Sometimes.PRODUCER_ABANDONED);
    }

    @Override
    public void began(Replica replica) {
        if (world.trace().isOn()) {
            world.trace().add("n" + node.id() + " begins: " + replica);
        }
        long before = world.truth(replica.partition()).end();
        world.truth(replica.partition()).began(replica);
        if (world.options().faults().contains(Fault.TIER)
                && world.truth(replica.partition()).isNewest(replica.ledEpoch())) {
            world.truth(replica.partition()).tier().checkContinuedBy(replica);
        }
        if (world.truth(replica.partition()).end() < before) {
            world.sometimes(Sometimes.LOST_RECORDS_AS_ALLOWED);
        }
    }

    @Override
    public void watermarkMoved(Replica replica, long from, long to) {
        world.truth(replica.partition()).watermarkMoved(replica, from, to);
    }

    @Override
    public void trimmed(Replica replica, long oldStart) {
        world.truth(replica.partition()).trimmed(replica.log(), oldStart);
    }

    @Override
    public Optional<TierPointer> tier(int partition, int leaderEpoch) {
        return world.truth(partition).tier().pointerBefore(leaderEpoch);
    }

    /** The tier has the records before the new start, so no replica needs them. */
    @Override
    public void restartedAtTier(Replica replica) {
        PartitionTruth truth = world.truth(replica.partition());
        truth.trimmed(truth.tier().asDeleted(), 0);
        world.sometimes(Sometimes.RESTARTED_AT_THE_TIERS_END);
    }

    @Override
    public void cutting(Replica replica, long end, int epoch) {
        world.sometimes(Sometimes.CUT);
        if (world.trace().isOn()) {
            world.trace().add("n" + node.id() + " cuts to " + end + ": " + replica);
        }
        Following following = replica.following();
        if (following != null) {
            FollowerState state = following.state();
            world.truth(replica.partition()).cutting(replica, end, epoch, state.watermark());
            following.reads().truncating(replica, end, world.truth(replica.partition()));
        }
    }

    @Override
    public void logChanged(Replica replica) {
        if (replica.log().start() == replica.log().end()) {
            world.sometimes(Sometimes.BEGUN_ANEW);
        }
        world.truth(replica.partition()).checkMembers();
    }

    @Override
    public void halted(Replica replica, long cutOffset, long highWatermark) {
        int partition = replica.partition();
        Violation.check(
                world.truth(partition).lostRecordsAfter(replica.knownWatermark().epoch()),
                "R14",
                () -> "stands still, cut " + cutOffset + " of " + highWatermark + ": " + replica);
        world.sometimes(Sometimes.KEPT_RECORDS_THAT_THE_LEADER_LOST);
        discardSoon(partition);
    }

    @Override
    public void lowWatermark(Replica leader, long offset) {
        if (leader.confirmsDeletions()) {
            world.truth(leader.partition()).deletionAcknowledged(leader, offset);
        }
    }
}
