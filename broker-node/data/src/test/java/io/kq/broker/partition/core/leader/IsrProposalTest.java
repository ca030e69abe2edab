package io.kq.broker.partition.core.leader;

import static io.kq.broker.partition.core.leader.SteppedLeader.ABSENCE_MAX;
import static io.kq.broker.partition.core.leader.SteppedLeader.EPOCH;
import static io.kq.broker.partition.core.leader.SteppedLeader.LAG_MAX;
import static io.kq.broker.partition.core.leader.SteppedLeader.PAUSE;
import static io.kq.broker.partition.core.leader.SteppedLeader.elected;
import static io.kq.broker.partition.core.leader.SteppedLeader.isr;
import static io.kq.broker.partition.core.leader.SteppedLeader.members;
import static io.kq.broker.partition.core.leader.SteppedLeader.under;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.broker.partition.core.leader.LeaderEffect.Propose;
import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;
import io.kq.broker.partition.core.leader.LeaderInput.Appended;
import io.kq.broker.partition.core.leader.LeaderInput.ProposalAnswered;
import io.kq.broker.partition.core.leader.LeaderInput.StorageHealth;
import io.kq.broker.partition.core.leader.LeaderInput.Ticked;
import io.kq.broker.partition.core.leader.LeaderInput.Unsubscribed;
import io.kq.broker.partition.core.leader.LeaderInput.ViewChanged;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the leader's rules for ISR membership. {@link LeaderCoreTest} has the others. */
class IsrProposalTest {

    private final SteppedLeader leader = new SteppedLeader();

    /** Rule 17. */
    @Test
    void proposesToRemoveAMemberThatLagsTooLong() {
        leader.state = elected(0, 0, isr(1, 1, 2, 3), false);
        leader.subscribe(2, 0);
        leader.subscribe(3, 0);
        leader.step(new Appended(10));
        leader.acknowledge(2, 10);
        leader.now = 60;
        leader.acknowledge(3, 5);
        leader.now = LAG_MAX;
        leader.step(new Ticked());
        assertThat(leader.effects).isEmpty();
        leader.now = LAG_MAX + 1;
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 17: it is always behind, but never for long. */
    @Test
    void keepsAMemberWithSmallConstantLag() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        for (long end = 10; end < 1_000; end += 10) {
            leader.step(new Appended(end));
            leader.now += LAG_MAX / 4;
            leader.acknowledge(2, end - 9);
            assertThat(leader.proposedMembers()).isEmpty();
        }
    }

    /** Rule 17: the longer lag limit applies only to a subscribed member. */
    @Test
    void removesADisconnectedMemberSoonerThanASlowOne() {
        leader.state = elected(0, 0, isr(1, 1, 2, 3), false);
        leader.subscribe(2, 0);
        leader.subscribe(3, 0);
        leader.acknowledge(2, 0);
        leader.acknowledge(3, 0);
        leader.step(new Unsubscribed(3, 13, 1));
        leader.step(new Appended(10));
        leader.now = ABSENCE_MAX;
        leader.step(new Ticked());
        assertThat(leader.effects).isEmpty();
        leader.now = ABSENCE_MAX + 1;
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 17: nothing waits for it. */
    @Test
    void keepsADisconnectedMemberThatIsCaughtUp() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.acknowledge(2, 0);
        leader.step(new Unsubscribed(2, 12, 1));
        leader.now = 50 * LAG_MAX;
        leader.step(new Ticked());
        assertThat(leader.effects).isEmpty();
    }

    /** Rule 37. */
    @Test
    void ignoresTheLateEndOfAnOlderSubscription() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.subscribe(2, 2, 0, EPOCH - 1);
        leader.step(new Unsubscribed(2, 12, 1));
        leader.step(new Unsubscribed(2, 11, 2));
        leader.step(new Appended(10));
        leader.now = LAG_MAX;
        leader.step(new Ticked());
        assertThat(leader.effects).isEmpty();
    }

    /**
     * Rule 18: below min ISR the high watermark does not advance, so reaching it does not prove
     * that a replica has caught up.
     */
    @Test
    void laggingReplicaRejoinsOnlyAfterCatchingUp() {
        leader.state = elected(0, 0, under(1, 2, 1), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.now = LAG_MAX + 1;
        leader.acknowledge(2, 5);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.acknowledge(2, 10);
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 18. */
    @Test
    void disconnectedReplicaDoesNotJoin() {
        leader.state = elected(0, 0, isr(1, 1), false);
        leader.subscribe(2, 0);
        leader.step(new Unsubscribed(2, 12, 1));
        leader.acknowledge(2, 0);
        assertThat(leader.proposedMembers()).isEmpty();
    }

    /** Rule 17: its lag counts from the first record that it lacks. */
    @Test
    void keepsACaughtUpMemberAfterAnIdlePeriod() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.acknowledge(2, 0);
        leader.now = 50 * LAG_MAX;
        leader.step(new Appended(10));
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEmpty();
        leader.now += LAG_MAX + 1;
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEqualTo(members(1));
    }

    /** Rule 17. */
    @Test
    void aMemberWhoseDiskFailedIsProposedToLeaveAtOnceAndDoesNotComeBack() {
        leader.state = elected(0, 0, isr(1, 1, 2, 3), false);
        leader.subscribe(3, 0);
        leader.step(new Acknowledged(3, 13, 1, EPOCH, 0, 0, true));
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
        leader.step(new ViewChanged(isr(2, 1, 2)));
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEmpty();
        leader.subscribe(3, 2, 0, -1);
        leader.step(new Acknowledged(3, 13, 2, EPOCH, 0, 0, false));
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2, 3));
    }

    /** Rule 18 (R13). */
    @Test
    void noReplicaJoinsBeforeItHasReachedTheStartOfTheEpochAndTheHighWatermark() {
        leader.state = elected(100, 60, isr(1, 1), false);
        leader.subscribe(2, 99);
        leader.acknowledge(2, 99);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new Appended(120));
        leader.acknowledge(2, 119);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.acknowledge(2, 120);
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 18. */
    @Test
    void noReplicaJoinsWhoseBrokerIsFencedOrShuttingDown() {
        List<ReplicaView> replicas =
                List.of(new ReplicaView(1, 11, true), new ReplicaView(2, 12, false));
        leader.state = elected(0, 0, new IsrView(1, List.of(1), replicas, 1), false);
        leader.subscribe(2, 0);
        leader.acknowledge(2, 0);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new ViewChanged(isr(1, 1)));
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 19. */
    @Test
    void proposalCarriesTheEpochsThatItIsBasedOn() {
        leader.state = elected(0, 0, isr(4, 1), false);
        leader.subscribe(2, 0);
        leader.acknowledge(2, 0);
        assertThat(leader.effects)
                .containsExactly(new Propose(new IsrProposal(1, EPOCH, 4, members(1, 2))));
    }

    /** Rule 20. */
    @Test
    void oneProposalIsInFlight() {
        leader.aProposalIsInFlight();
        leader.subscribe(3, 0);
        leader.acknowledge(3, 10);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new ProposalAnswered(1, Outcome.TAKEN));
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new ViewChanged(isr(2, 1, 2)));
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2, 3));
    }

    /** Rule 20: a refused proposal counts no more, and is repeated after a pause. */
    @Test
    void memberOfARejectedProposalDoesNotLimitTheHighWatermark() {
        leader.aProposalIsInFlight();
        leader.step(new ProposalAnswered(1, Outcome.REFUSED));
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new Appended(20));
        assertThat(leader.state.highWatermark()).isEqualTo(20);
        leader.acknowledge(2, 20);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.now += PAUSE;
        leader.step(new Ticked());
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
    }

    /** Rule 20: an unknown outcome is not a rejection, even if a later proposal is rejected. */
    @Test
    void memberCountsWhileAnyProposalOfItMayHaveBeenAccepted() {
        leader.aProposalIsInFlight();
        leader.step(new ProposalAnswered(1, Outcome.UNKNOWN));
        leader.now += PAUSE;
        leader.step(new Ticked());
        leader.step(new ProposalAnswered(2, Outcome.REFUSED));
        leader.step(new Appended(20));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
        leader.step(new ViewChanged(isr(2, 1)));
        assertThat(leader.state.highWatermark()).isEqualTo(20);
    }

    /** Rule 20: the next proposal resolves an unknown outcome, even with the same members. */
    @Test
    void proposesTheSameIsrAgainWhileAnOutcomeIsUnknown() {
        leader.aProposalIsInFlight();
        leader.step(new ProposalAnswered(1, Outcome.UNKNOWN));
        leader.step(new Appended(20));
        leader.now += PAUSE;
        List<ReplicaView> replicas =
                List.of(new ReplicaView(1, 11, true), new ReplicaView(2, 12, false));
        leader.step(new ViewChanged(new IsrView(1, List.of(1), replicas, 1)));
        assertThat(leader.proposedMembers()).isEqualTo(members(1));
    }

    @Test
    void ignoresTheResponseToAnOlderProposal() {
        leader.aProposalIsInFlight();
        leader.step(new ViewChanged(isr(2, 1)));
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
        leader.step(new ProposalAnswered(1, Outcome.REFUSED));
        leader.step(new Appended(20));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
    }

    /** Rule 31. */
    @Test
    void aLeaderThatCannotWriteProposesAnIsrWithoutItself() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.step(new StorageHealth(true));
        assertThat(leader.proposedMembers()).isEqualTo(members(2));
    }

    /** Rule 31: the last member stays. */
    @Test
    void aLeaderThatCannotWriteStaysIfThereIsNobodyElse() {
        leader.state = elected(0, 0, isr(1, 1), false);
        leader.step(new StorageHealth(true));
        assertThat(leader.proposedMembers()).isEmpty();
    }
}
