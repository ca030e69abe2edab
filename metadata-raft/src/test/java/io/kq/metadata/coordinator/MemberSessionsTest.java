package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Rules 2, 5, 8, 10, 13 and 16 of docs/internals/groups.md, with coordinators and their timers. */
class MemberSessionsTest {

    private static final Duration SESSION = Duration.ofSeconds(10);
    private static final Duration REBALANCE = Duration.ofSeconds(60);

    private final SimulatedShard shard = new SimulatedShard();

    private Set<String> members() {
        return shard.image
                .group("g")
                .map(GroupImage::consumerGroup)
                .orElseThrow()
                .members()
                .keySet();
    }

    /** Others are alive meanwhile. */
    private void pass(Duration time, SimulatedMember... alive) {
        for (long left = time.toMillis(); left > 0; left -= 500) {
            for (SimulatedMember member : alive) {
                member.beats();
            }
            shard.pass(Duration.ofMillis(Math.min(500, left)));
        }
    }

    @Test
    void memberReceivesItsAssignmentAndCommittedOffsets() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        assertThat(first.joinedTimes).isEqualTo(1);
        assertThat(first.share()).isEqualTo(2);
        assertThat(first.commits(1, 7).values()).allMatch(refusal -> refusal.isEmpty());
        first.leaves();
        assertThat(first.fencedWith).isEqualTo(ErrorCode.UNKNOWN_MEMBER);
        SimulatedMember next = SimulatedMember.join(shard, "m2");
        assertThat(next.committed).containsOnlyKeys(1).containsValue(7L);
    }

    /** Rule 6, over the coordinator. */
    @Test
    void partitionIsAssignedOnlyAfterItsOwnerRevokesIt() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        SimulatedMember second = SimulatedMember.join(shard, "m2");
        assertThat(first.state().revoking()).hasSize(1);
        assertThat(second.share()).isZero();
        first.releases();
        assertThat(first.share()).isEqualTo(1);
        assertThat(second.share()).isEqualTo(1);
    }

    /** Rule 2. */
    @Test
    void disconnectedMemberHasOneSecondToReconnect() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        first.breaks();
        shard.pass(Duration.ofMillis(900));
        assertThat(members()).containsExactly("m1");
        SimulatedMember back = first.again();
        shard.pass(Duration.ofSeconds(5));
        assertThat(members()).containsExactly("m1");
        assertThat(back.share()).isEqualTo(2);
        back.breaks();
        shard.pass(Duration.ofMillis(1_200));
        assertThat(members()).isEmpty();
        assertThat(back.again().fencedWith).isEqualTo(ErrorCode.UNKNOWN_MEMBER);
    }

    @Test
    void disconnectBeforeTheJoinCommitsExpiresTheMember() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        first.open = false;
        SimulatedMember back = first.again();
        back.breaks();
        shard.pass(Duration.ofMillis(1_200));
        assertThat(members()).isEmpty();
    }

    /** Rule 2: it is the coordinator that takes longer than the grace. */
    @Test
    void reconnectedMemberSurvivesASlowJoinCommit() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        first.breaks();
        shard.stalls();
        SimulatedMember back = first.again();
        shard.pass(Duration.ofMillis(2_500));
        shard.answers();
        shard.pass(Duration.ofMillis(200));
        assertThat(members()).containsExactly("m1");
        assertThat(back.fencedWith).isNull();
        assertThat(back.share()).isEqualTo(2);
    }

    /** Rule 2: a stream that stands says nothing of the process behind it. */
    @Test
    void silentMemberIsRemovedAfterItsSessionTimeout() {
        SimulatedMember silent = SimulatedMember.join(shard, "m1");
        SimulatedMember alive = SimulatedMember.join(shard, "m2");
        pass(SESSION.minusSeconds(1), alive);
        assertThat(members()).containsExactly("m1", "m2");
        pass(Duration.ofSeconds(2), alive);
        assertThat(members()).containsExactly("m2");
        assertThat(silent.fencedWith).isEqualTo(ErrorCode.UNKNOWN_MEMBER);
        assertThat(alive.share()).isEqualTo(2);
        assertThat(alive.answers).isGreaterThan(10);
        assertThat(silent.commits(0, 5).values())
                .allMatch(refusal -> refusal.orElseThrow().code() == ErrorCode.UNKNOWN_MEMBER);
    }

    /** Otherwise it would take a busy coordinator for a silent one, and join again elsewhere. */
    @Test
    void heartbeatGetsAResponseWhileTheJoinIsUncommitted() {
        shard.stalls();
        SimulatedMember joining = SimulatedMember.join(shard, "m1");
        joining.beats();
        assertThat(joining.joinedTimes).isZero();
        assertThat(joining.answers).isEqualTo(1);
        shard.answers();
        assertThat(joining.joinedTimes).isEqualTo(1);
    }

    /** Any word is a sign of life. */
    @Test
    void anyMessageKeepsTheSessionAlive() {
        SimulatedMember member = SimulatedMember.join(shard, "m1");
        for (int i = 0; i < 30; i++) {
            shard.coordinator.onActivity(member);
            shard.pass(Duration.ofMillis(500));
        }
        assertThat(members()).containsExactly("m1");
        assertThat(member.answers).isZero();
    }

    @Test
    void expiredMemberIsRemovedOnceTheQuorumRecovers() {
        SimulatedMember member = SimulatedMember.join(shard, "m1");
        shard.stalls();
        var _ = shard.coordinator.submit(ShardOperation.read(image -> 0));
        shard.pass(Duration.ofSeconds(3));
        member.breaks();
        shard.pass(Duration.ofSeconds(3));
        assertThat(members()).containsExactly("m1");
        shard.answers();
        shard.pass(Duration.ofMillis(200));
        assertThat(members()).isEmpty();
    }

    /** Rules 1 and 2: by its own UUID a member can come back after it was taken for dead. */
    @Test
    void memberThatRejoinsDuringItsRemovalCanExpireAgain() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        first.breaks();
        shard.pass(Duration.ofMillis(900));
        shard.stalls();
        var _ = shard.coordinator.submit(ShardOperation.read(image -> 0));
        shard.pass(Duration.ofMillis(300));
        SimulatedMember anew = SimulatedMember.join(shard, "m1");
        shard.answers();
        assertThat(members()).containsExactly("m1");
        anew.breaks();
        shard.pass(Duration.ofMillis(1_200));
        assertThat(members()).isEmpty();
    }

    /** Rule 8. */
    @Test
    void memberThatDoesNotRevokeIsRemovedAfterItsRebalanceTimeout() {
        SimulatedMember keeps = SimulatedMember.join(shard, "m1");
        SimulatedMember waits = SimulatedMember.join(shard, "m2");
        pass(REBALANCE.minusSeconds(1), keeps, waits);
        assertThat(members()).containsExactly("m1", "m2");
        pass(Duration.ofSeconds(2), keeps, waits);
        assertThat(members()).containsExactly("m2");
        assertThat(waits.share()).isEqualTo(2);
    }

    /** Rule 5. */
    @Test
    void staticMemberKeepsItsAssignmentWhileDisconnected() {
        SimulatedMember first = SimulatedMember.join(shard, "m1", "i");
        assertThat(first.commits(0, 3).values()).allMatch(refusal -> refusal.isEmpty());
        first.leaves();
        shard.pass(SESSION.minusSeconds(1));
        assertThat(members()).containsExactly("m1");
        int entries = shard.entries;
        SimulatedMember next = SimulatedMember.join(shard, "m2", "i");
        assertThat(next.share()).isEqualTo(2);
        assertThat(next.committed).containsValue(3L);
        assertThat(members()).containsExactly("m2");
        assertThat(shard.entries).isEqualTo(entries + 1);
        next.breaks();
        shard.pass(SESSION.plusSeconds(1));
        assertThat(members()).isEmpty();
    }

    @Test
    void replacedStaticMemberStaysFenced() {
        SimulatedMember first = SimulatedMember.join(shard, "m1", "i");
        SimulatedMember second = SimulatedMember.join(shard, "m2", "i");
        assertThat(first.fencedWith).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(first.again().fencedWith).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(second.fencedWith).isNull();
        assertThat(members()).containsExactly("m2");
    }

    /** Rule 16. */
    @Test
    void newCoordinatorGivesEachMemberItsSessionTimeout() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        SimulatedMember second = SimulatedMember.join(shard, "m2");
        first.releases();
        shard.failOver();
        assertThat(first.fencedWith).isEqualTo(ErrorCode.NOT_COORDINATOR);
        int entries = shard.entries;
        SimulatedMember back = first.again();
        assertThat(back.share()).isEqualTo(1);
        assertThat(back.joinedTimes).isEqualTo(1);
        pass(SESSION.minusSeconds(1), back);
        assertThat(members()).containsExactly("m1", "m2");
        assertThat(shard.image.group("g").orElseThrow().group().epoch()).isEqualTo(2);
        pass(Duration.ofSeconds(2), back);
        assertThat(members()).containsExactly("m1");
        assertThat(second.fencedWith).isEqualTo(ErrorCode.NOT_COORDINATOR);
        assertThat(back.share()).isEqualTo(2);
        assertThat(shard.entries).isGreaterThan(entries);
    }

    /** Rule 10. */
    @Test
    void addedPartitionsAreAssigned() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        shard.creates("a", new Topic(SimulatedShard.A, 5));
        assertThat(first.share()).isEqualTo(5);
    }

    /** Rule 10. */
    @Test
    void partitionsAddedDuringAnUncommittedJoinAreAssigned() {
        shard.stalls();
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        shard.creates("a", new Topic(SimulatedShard.A, 5));
        shard.answers();
        assertThat(first.share()).isEqualTo(5);
    }

    @Test
    void topicThatNobodySubscribesToCostsNoEntry() {
        SimulatedMember.join(shard, "m1");
        int entries = shard.entries;
        shard.creates("b", new Topic(new UUID(0, 2), 1));
        assertThat(shard.entries).isEqualTo(entries);
    }

    /** Rules 10 and 13: also what changed while there was no coordinator. */
    @Test
    void sweepFindsTopicChangesMissedDuringAFailover() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        assertThat(first.commits(0, 3).values()).allMatch(refusal -> refusal.isEmpty());
        TopicIdPartition old = new TopicIdPartition(SimulatedShard.A, 0);
        TopicIdPartition anew = new TopicIdPartition(new UUID(0, 2), 0);
        shard.topics.put("a", new Topic(anew.topicId(), 1));
        shard.failOver();
        SimulatedMember back = first.again();
        pass(Duration.ofSeconds(31), back);
        assertThat(shard.image.group("g").orElseThrow().offsets()).containsOnlyKeys(old, anew);
        pass(Duration.ofSeconds(31), back);
        assertThat(shard.image.group("g").orElseThrow().offsets()).containsOnlyKeys(anew);
    }

    /** Rule 14: counted from what is written, so that a failover does not begin it anew. */
    @Test
    void unusedGroupIsDeletedAfterItsRetention() {
        SimulatedMember member = SimulatedMember.join(shard, "m1");
        assertThat(member.commits(0, 3).values()).allMatch(refusal -> refusal.isEmpty());
        pass(SimulatedShard.RETENTION, member);
        member.leaves();
        shard.pass(SimulatedShard.RETENTION.dividedBy(2));
        shard.failOver();
        shard.pass(SimulatedShard.RETENTION.dividedBy(2).minusMinutes(1));
        assertThat(shard.image.group("g")).isPresent();
        shard.pass(Duration.ofMinutes(2));
        assertThat(shard.image.group("g")).isEmpty();
    }

    @Test
    void idleCoordinatorWritesPeriodicEntries() {
        int entries = shard.entries;
        shard.pass(Duration.ofSeconds(10));
        assertThat(shard.entries - entries).isBetween(2, 4);
    }

    @Test
    void idleCoordinatorOfTheOnlyVoterWritesNothing() {
        shard.followed = false;
        int entries = shard.entries;
        shard.pass(Duration.ofSeconds(10));
        assertThat(shard.entries).isEqualTo(entries);
    }
}
