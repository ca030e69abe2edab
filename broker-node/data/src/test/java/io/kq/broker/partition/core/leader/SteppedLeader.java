package io.kq.broker.partition.core.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.leader.IsrProposal.Member;
import io.kq.broker.partition.core.leader.LeaderEffect.Propose;
import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;
import io.kq.broker.partition.core.leader.LeaderInput.Appended;
import io.kq.broker.partition.core.leader.LeaderInput.Subscribed;
import java.util.ArrayList;
import java.util.List;

/** A leader that a test steps: its state, what it wants done, and its time. */
final class SteppedLeader {

    static final int EPOCH = 7;
    static final long LAG_MAX = 100;
    static final long ABSENCE_MAX = 30;
    static final long PAUSE = 10;
    static final LagBounds BOUNDS = new LagBounds(LAG_MAX, ABSENCE_MAX);

    LeaderCore core = new LeaderCore(BOUNDS, PAUSE);
    final List<LeaderEffect> effects = new ArrayList<>();
    LeaderState state = elected(0, 0, IsrView.alone(1, 1), false);
    long now;

    static LeaderState elected(long logEnd, long knownHw, IsrView isr, boolean fsync) {
        return LeaderState.elected(
                new LeaderTerm(1, EPOCH, logEnd, fsync), fsync ? 0 : logEnd, knownHw, isr, 0);
    }

    /** Replicas 1, 2 and 3, of brokers with broker epochs 11, 12 and 13. */
    static IsrView isr(int partitionEpoch, Integer... committed) {
        return under(partitionEpoch, 1, committed);
    }

    static IsrView under(int partitionEpoch, int minimum, Integer... committed) {
        return new IsrView(
                partitionEpoch,
                List.of(committed),
                List.of(
                        new ReplicaView(1, 11, true),
                        new ReplicaView(2, 12, true),
                        new ReplicaView(3, 13, true)),
                minimum);
    }

    void step(LeaderInput input) {
        LeaderCore.Step step = core.step(state, input, now);
        state = step.next();
        effects.clear();
        effects.addAll(step.effects());
    }

    void subscribe(int replica, long endOffset) {
        subscribe(replica, 1, endOffset, EPOCH - 1);
    }

    void subscribe(int replica, long generation, long endOffset, int lastEpoch) {
        step(
                new Subscribed(
                        replica,
                        10 + replica,
                        generation,
                        EPOCH,
                        endOffset,
                        lastEpoch,
                        lastEpoch,
                        state.logEndOffset(),
                        0));
    }

    void acknowledge(int replica, long endOffset) {
        step(new Acknowledged(replica, 10 + replica, 1, EPOCH, endOffset, 0, false));
    }

    List<Member> proposedMembers() {
        return effects.stream()
                .filter(e -> e instanceof Propose)
                .map(e -> ((Propose) e).proposal().members())
                .findFirst()
                .orElse(List.of());
    }

    static List<Member> members(Integer... replicas) {
        List<Member> members = new ArrayList<>();
        for (int replica : replicas) {
            members.add(new Member(replica, 10 + replica));
        }
        return members;
    }

    /** That member 2 comes in, which has 10 records like the leader. */
    void aProposalIsInFlight() {
        state = elected(0, 0, isr(1, 1), false);
        step(new Appended(10));
        subscribe(2, 0);
        acknowledge(2, 10);
        assertThat(proposedMembers()).isEqualTo(members(1, 2));
    }
}
