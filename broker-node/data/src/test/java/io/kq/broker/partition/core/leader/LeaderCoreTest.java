package io.kq.broker.partition.core.leader;

import static io.kq.broker.partition.core.leader.SteppedLeader.EPOCH;
import static io.kq.broker.partition.core.leader.SteppedLeader.elected;
import static io.kq.broker.partition.core.leader.SteppedLeader.isr;
import static io.kq.broker.partition.core.leader.SteppedLeader.members;
import static io.kq.broker.partition.core.leader.SteppedLeader.under;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.core.leader.LeaderEffect.AbandonWaiting;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerCommitted;
import io.kq.broker.partition.core.leader.LeaderEffect.AnswerLeaderAcks;
import io.kq.broker.partition.core.leader.LeaderEffect.Push;
import io.kq.broker.partition.core.leader.LeaderEffect.Refuse;
import io.kq.broker.partition.core.leader.LeaderEffect.TellDiverged;
import io.kq.broker.partition.core.leader.LeaderInput.Acknowledged;
import io.kq.broker.partition.core.leader.LeaderInput.Appended;
import io.kq.broker.partition.core.leader.LeaderInput.BecameDurable;
import io.kq.broker.partition.core.leader.LeaderInput.ControllerReach;
import io.kq.broker.partition.core.leader.LeaderInput.Resigned;
import io.kq.broker.partition.core.leader.LeaderInput.Subscribed;
import io.kq.broker.partition.core.leader.LeaderInput.ViewChanged;
import io.kq.runtime.Mutant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leader's rules of docs/internals/replication.md, by their numbers. */
class LeaderCoreTest {

    private final SteppedLeader leader = new SteppedLeader();

    @Test
    void aLeaderAloneCommitsWhatItAppends() {
        leader.step(new Appended(10));
        assertThat(leader.effects)
                .containsExactly(new AnswerLeaderAcks(10), new AnswerCommitted(10));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
    }

    /** Rule 12: its own end is the durable one with flush=fsync. */
    @Test
    void withFsyncNothingCountsBeforeItIsOnTheDisk() {
        leader.state = elected(0, 0, IsrView.alone(1, 1), true);
        leader.step(new Appended(10));
        assertThat(leader.effects).isEmpty();
        leader.step(new BecameDurable(4));
        assertThat(leader.effects).containsExactly(new AnswerLeaderAcks(4), new AnswerCommitted(4));
        leader.step(new BecameDurable(10));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
    }

    @Test
    void aDeletionFromItsPreviousRoleRaisesTheHighWatermarkToTheLogStart() {
        leader.state = elected(10, 10, under(1, 2, 1), true);

        leader.step(new Subscribed(2, 12, 1, SteppedLeader.EPOCH, 10, 6, 6, 10, 4));

        assertThat(leader.state.highWatermark()).isEqualTo(4);
    }

    /** Rule 15: an uncleanly elected leader may know a high watermark above its durable end. */
    @Test
    void withFsyncANewLeaderHidesUnsyncedRecords() {
        leader.state = elected(10, 10, under(1, 2, 1), true);
        assertThat(leader.state.highWatermark()).isZero();
        assertThat(leader.core.isReadable(leader.state)).isFalse();
    }

    @Test
    void aDurableEndBeyondTheLogEndCountsUpToTheLogEnd() {
        leader.state = elected(3, 0, IsrView.alone(1, 1), true);
        leader.step(new BecameDurable(100));
        assertThat(leader.state.ownEndOffset()).isEqualTo(3);
    }

    /** Rule 12. */
    @Test
    void slowestIsrMemberLimitsTheHighWatermark() {
        leader.state = elected(0, 0, isr(1, 1, 2, 3), false);
        leader.subscribe(2, 0);
        leader.subscribe(3, 0);
        leader.step(new Appended(10));
        assertThat(leader.effects).containsExactly(new AnswerLeaderAcks(10));
        leader.acknowledge(2, 9);
        assertThat(leader.effects).isEmpty();
        leader.acknowledge(3, 6);
        assertThat(leader.effects).containsExactly(new AnswerCommitted(6));
    }

    /** Rules 12 and 18: a proposed member counts before the quorum commits it. */
    @Test
    void proposedMemberLimitsTheHighWatermark() {
        leader.state = elected(0, 0, isr(1, 1), false);
        leader.step(new Appended(10));
        leader.subscribe(2, 0);
        leader.acknowledge(2, 10);
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2));
        leader.step(new Appended(20));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
        leader.acknowledge(2, 20);
        assertThat(leader.state.highWatermark()).isEqualTo(20);
    }

    /** Rule 12's canary: by the committed ISR alone, a record is committed that member 2 lacks. */
    @Test
    @Tag("heavy")
    void ignoringProposedMembersCommitsRecordsThatTheyLack() throws Exception {
        Mutant.Probe<List<Long>> highWatermarkAndEndOfMember =
                () -> {
                    SteppedLeader mutant = new SteppedLeader();
                    mutant.aProposalIsInFlight();
                    mutant.step(new Appended(20));
                    return List.of(mutant.state.highWatermark(), mutant.state.endOf(2));
                };
        assertThat(Mutant.call(LeaderBugs.PROPOSED_MEMBERS_IGNORED, highWatermarkAndEndOfMember))
                .containsExactly(20L, 10L);
    }

    /** Rule 14. */
    @Test
    void highWatermarkDoesNotAdvanceBelowMinIsr() {
        leader.state = elected(0, 0, under(1, 2, 1), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        assertThat(leader.effects).containsExactly(new AnswerLeaderAcks(10));
        leader.acknowledge(2, 10);
        assertThat(leader.state.highWatermark()).isZero();
        leader.step(new ViewChanged(under(2, 2, 1, 2)));
        assertThat(leader.effects).containsExactly(new AnswerCommitted(10));
    }

    /** Rule 13: acknowledgements of another epoch, incarnation or subscription do not count. */
    @Test
    void countsAcknowledgementsOfThisEpochIncarnationAndGenerationOnly() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.step(new Acknowledged(2, 12, 1, EPOCH - 1, 10, 0, false));
        leader.step(new Acknowledged(2, 12, 1, EPOCH + 1, 10, 0, false));
        leader.step(new Acknowledged(2, 11, 1, EPOCH, 10, 0, false));
        leader.step(new Acknowledged(2, 12, 0, EPOCH, 10, 0, false));
        leader.step(new Acknowledged(2, 12, 2, EPOCH, 10, 0, false));
        leader.step(new Acknowledged(2, 12, 1, EPOCH, 11, 0, false));
        assertThat(leader.state.highWatermark()).isZero();
        leader.step(new Acknowledged(2, 12, 1, EPOCH, 10, 0, false));
        assertThat(leader.state.highWatermark()).isEqualTo(10);
    }

    /** Rule 13: a new subscription has acknowledged nothing yet. */
    @Test
    void resubscribedMemberLimitsTheHighWatermarkUntilItAcknowledges() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.acknowledge(2, 10);
        leader.subscribe(2, 2, 10, EPOCH);
        leader.step(new Appended(20));
        leader.acknowledge(2, 20);
        assertThat(leader.state.highWatermark()).isEqualTo(10);
        leader.step(new Acknowledged(2, 12, 2, EPOCH, 20, 0, false));
        assertThat(leader.state.highWatermark()).isEqualTo(20);
    }

    /** Rule 13: acknowledgements expire with their incarnation. */
    @Test
    void discardsAcknowledgementsOfThePreviousIncarnation() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.acknowledge(2, 10);
        List<ReplicaView> replicas =
                List.of(new ReplicaView(1, 11, true), new ReplicaView(2, 99, true));
        leader.step(new ViewChanged(new IsrView(2, List.of(1, 2), replicas, 1)));
        assertThat(leader.effects).containsExactly(new Refuse(2, 1, Refusal.OTHER_INCARNATION));
        leader.step(new Appended(20));
        leader.acknowledge(2, 20);
        assertThat(leader.state.highWatermark()).isEqualTo(10);
    }

    /** Rule 15 (R5). */
    @Test
    void isNotReadableBeforeTheHighWatermarkReachesTheStartOfTheEpoch() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        assertThat(leader.core.isReadable(leader.state)).isFalse();
        leader.subscribe(2, 99);
        leader.acknowledge(2, 99);
        assertThat(leader.core.isReadable(leader.state)).isFalse();
        leader.acknowledge(2, 100);
        assertThat(leader.core.isReadable(leader.state)).isTrue();
    }

    @Test
    void aLeaderAloneIsReadableAtOnce() {
        leader.state = elected(100, 60, IsrView.alone(1, 1), false);
        leader.step(new ViewChanged(IsrView.alone(1, 1)));
        assertThat(leader.core.isReadable(leader.state)).isTrue();
        assertThat(leader.effects).containsExactly(new AnswerCommitted(100));
    }

    /** Rule 16. */
    @Test
    void highWatermarkDoesNotDecreaseWhenALaggingMemberJoins() {
        leader.state = elected(0, 0, isr(1, 1), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.step(new ViewChanged(isr(2, 1, 2)));
        leader.acknowledge(2, 4);
        assertThat(leader.state.highWatermark()).isEqualTo(10);
        assertThat(leader.effects).isEmpty();
    }

    @Test
    void ignoresAnOlderViewOfTheIsr() {
        leader.state = elected(0, 0, isr(5, 1, 2), false);
        leader.step(new ViewChanged(isr(4, 1)));
        leader.step(new Appended(10));
        assertThat(leader.state.highWatermark()).isZero();
    }

    /** Rule 2 (R16): an epoch that has ended acknowledges nothing. */
    @Test
    void resignedLeaderFailsPendingAppendsAndIgnoresFurtherInputs() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.subscribe(2, 0);
        leader.step(new Appended(10));
        leader.step(new Resigned());
        assertThat(leader.effects).containsExactly(new AbandonWaiting());
        leader.acknowledge(2, 10);
        assertThat(leader.effects).isEmpty();
        assertThat(leader.state.highWatermark()).isZero();
        leader.subscribe(3, 0);
        assertThat(leader.effects).containsExactly(new Refuse(3, 1, Refusal.OLDER_EPOCH));
    }

    /** Rule 4. */
    @Test
    void rejectsSubscriptionsOfOtherEpochsOrUnregisteredReplicas() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.step(new Subscribed(2, 12, 1, EPOCH - 1, 0, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Refuse(2, 1, Refusal.OLDER_EPOCH));
        leader.step(new Subscribed(2, 12, 1, EPOCH + 1, 0, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Refuse(2, 1, Refusal.NEWER_EPOCH));
        leader.step(new Subscribed(4, 14, 1, EPOCH, 0, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Refuse(4, 1, Refusal.NO_REPLICA));
        leader.step(new Subscribed(1, 11, 1, EPOCH, 0, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Refuse(1, 1, Refusal.NO_REPLICA));
        leader.step(new Subscribed(2, 11, 1, EPOCH, 0, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Refuse(2, 1, Refusal.OTHER_INCARNATION));
    }

    /** Rule 5. */
    @Test
    void pushesToAFollowerWhoseLogIsAPrefixOfItsOwn() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        leader.step(new Subscribed(2, 12, 1, EPOCH, 40, 5, 5, 40, 10));
        assertThat(leader.effects).containsExactly(new Push(2, 1, 40));
    }

    /** Rule 5. */
    @Test
    void tellsAFollowerWhereTheirLogsDiverge() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        leader.step(new Subscribed(2, 12, 1, EPOCH, 41, 5, 5, 40, 10));
        assertThat(leader.effects).containsExactly(new TellDiverged(2, 1, 5, 40));
        leader.step(new Subscribed(2, 12, 2, EPOCH, 41, 5, 4, 60, 10));
        assertThat(leader.effects).containsExactly(new TellDiverged(2, 2, 4, 60));
        leader.step(new Subscribed(2, 12, 3, EPOCH, 41, 5, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new TellDiverged(2, 3, -1, 10));
    }

    /** Rule 5: all that it had was committed, and deleted since. */
    @Test
    void acceptsTheEmptyLogOfAnElectableReplica() {
        IsrView isr = new IsrView(1, List.of(1, 2), List.of(3), isr(1, 1).replicas(), 1);
        leader.state = elected(100, 60, isr, false);
        leader.step(new Subscribed(2, 12, 1, EPOCH, 50, -1, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new Push(2, 1, 50));
        leader.step(new Subscribed(3, 13, 1, EPOCH, 50, -1, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new Push(3, 1, 50));
        leader.step(new Subscribed(2, 12, 2, EPOCH, 101, -1, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new TellDiverged(2, 2, -1, 10));
    }

    /** Rule 5: it may be the rest of a log that an unclean election has ended. */
    @Test
    void anyOtherEmptyLogRestartsAtTheLeadersLogStart() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        leader.step(new Subscribed(3, 13, 1, EPOCH, 50, -1, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new TellDiverged(3, 1, -1, 10));
        leader.step(new Subscribed(3, 13, 2, EPOCH, 10, -1, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new Push(3, 2, 10));
    }

    /** Rule 5: the new incarnation may run on a copy from another history. */
    @Test
    void aProposalOfAnEarlierIncarnationDoesNotVouchForAnEmptyLog() {
        leader.aProposalIsInFlight();
        leader.step(new Subscribed(2, 12, 2, EPOCH, 8, -1, -1, 0, 0));
        assertThat(leader.effects).containsExactly(new Push(2, 2, 8));
        List<ReplicaView> restarted =
                List.of(new ReplicaView(1, 11, true), new ReplicaView(2, 22, true));
        leader.step(new ViewChanged(new IsrView(1, List.of(1), restarted, 1)));

        leader.step(new Subscribed(2, 22, 1, EPOCH, 8, -1, -1, 0, 0));

        assertThat(leader.effects).containsExactly(new TellDiverged(2, 1, -1, 0));
    }

    /** Rule 8. */
    @Test
    void pushesFromTheLogStartToAFollowerThatEndsBeforeIt() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        leader.step(new Subscribed(2, 12, 1, EPOCH, 9, 2, -1, 10, 10));
        assertThat(leader.effects).containsExactly(new Push(2, 1, 10));
    }

    @Test
    void rejectsALateSubscriptionOfAnOlderGeneration() {
        leader.state = elected(100, 60, isr(1, 1, 2), false);
        leader.subscribe(2, 5, 100, 6);
        leader.subscribe(2, 4, 90, 6);
        assertThat(leader.effects).containsExactly(new Refuse(2, 4, Refusal.OLDER_GENERATION));
        leader.step(new Acknowledged(2, 12, 5, EPOCH, 100, 0, false));
        assertThat(leader.state.highWatermark()).isEqualTo(100);
    }

    /** Rule 27. */
    @Test
    void rejectsWritesBelowMinIsr() {
        leader.state = elected(0, 0, under(1, 2, 1), false);
        assertThat(Admission.of(leader.state, true)).isEqualTo(Admission.NOT_ENOUGH_REPLICAS);
        assertThat(Admission.of(leader.state, false)).isEqualTo(Admission.NOT_ENOUGH_REPLICAS);
    }

    /** Rule 28. */
    @Test
    void withoutAControllerAcceptsOnlyAcksAllAndProposesNothing() {
        leader.state = elected(0, 0, isr(1, 1, 2), false);
        leader.step(new ControllerReach(true));
        assertThat(Admission.of(leader.state, true)).isEqualTo(Admission.TAKEN);
        assertThat(Admission.of(leader.state, false)).isEqualTo(Admission.CONTROLLER_LOST);
        leader.subscribe(3, 0);
        leader.acknowledge(3, 0);
        assertThat(leader.proposedMembers()).isEmpty();
        leader.step(new ControllerReach(false));
        assertThat(Admission.of(leader.state, false)).isEqualTo(Admission.TAKEN);
        assertThat(leader.proposedMembers()).isEqualTo(members(1, 2, 3));
    }

    @Test
    void endsTheSubscriptionOfARemovedReplica() {
        leader.state = elected(0, 0, isr(1, 1, 2, 3), false);
        leader.subscribe(3, 0);
        List<ReplicaView> replicas =
                List.of(new ReplicaView(1, 11, true), new ReplicaView(2, 12, true));
        leader.step(new ViewChanged(new IsrView(2, List.of(1, 2), replicas, 1)));
        assertThat(leader.effects).containsExactly(new Refuse(3, 1, Refusal.NO_REPLICA));
    }
}
