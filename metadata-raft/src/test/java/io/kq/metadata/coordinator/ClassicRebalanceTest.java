package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.A0;
import static io.kq.metadata.coordinator.ClassicClient.REBALANCE;
import static io.kq.metadata.coordinator.ClassicClient.SESSION;
import static io.kq.metadata.coordinator.ClassicClient.TICKS;
import static io.kq.metadata.coordinator.ClassicClient.bytes;
import static io.kq.metadata.coordinator.ClassicClient.done;
import static io.kq.metadata.coordinator.ClassicClient.failure;
import static io.kq.metadata.coordinator.ClassicClient.group;
import static io.kq.metadata.coordinator.ClassicClient.stabilize;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicGroup.State;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules 1 to 8 of classic groups: joining, syncing and leaving. */
class ClassicRebalanceTest {

    private final SimulatedShard shard = new SimulatedShard();
    private final ClassicClient a = new ClassicClient(shard, "a");
    private final ClassicClient b = new ClassicClient(shard, "b");
    private final ClassicClient c = new ClassicClient(shard, "c");

    @Test
    void theLeaderSeesAllMembersAndEachMemberGetsItsOwnAssignment() {
        a.join();
        b.join();
        assertThat(b.joined).isNotDone();
        assertThat(a.heartbeat()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        a.join();

        assertThat(a.response().members())
                .containsExactly(
                        new JoinResponse.Member("a", "", bytes("a")),
                        new JoinResponse.Member("b", "", bytes("b")));
        assertThat(b.response())
                .isEqualTo(
                        new JoinResponse(
                                GroupError.NONE,
                                "b",
                                2,
                                "consumer",
                                "range",
                                "a",
                                false,
                                List.of()));

        CompletableFuture<SyncResponse> follower = b.sync(b);
        assertThat(follower).as("a follower's assignments do not count").isNotDone();
        assertThat(b.heartbeat()).isEqualTo(GroupError.NONE);
        assertThat(done(a.sync(b, c)).assignment()).isEqualTo(OpaqueBytes.EMPTY);
        assertThat(done(follower))
                .isEqualTo(new SyncResponse(GroupError.NONE, "consumer", "range", bytes("for b")));
        assertThat(group(shard).assignments()).containsOnlyKeys("b");
        assertThat(group(shard).state()).isEqualTo(State.STABLE);
    }

    @Test
    void nobodyLearnsOfAGenerationOrAssignmentBeforeItIsCommitted() {
        shard.stalls();
        a.join();
        assertThat(a.joined).isNotDone();
        shard.answers();
        assertThat(a.generation).isEqualTo(1);

        shard.stalls();
        CompletableFuture<SyncResponse> synced = a.sync(a);
        assertThat(synced).isNotDone();
        shard.answers();
        assertThat(done(synced).assignment()).isEqualTo(bytes("for a"));
    }

    @Test
    void heartbeatsAreNotLoggedAndDoNotWaitForTheLog() {
        shard.followed = false;
        stabilize(a);
        int entries = shard.entries;
        a.heartbeatFor(SESSION.multipliedBy(2));
        assertThat(shard.entries).isEqualTo(entries);

        shard.stalls();
        CompletableFuture<CommitOutcome> commit = a.sendCommit(A0, 1);
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
        assertThat(commit).isNotDone();
    }

    @Test
    void aNewMemberFetchesItsIdFirstAndNothingIsWrittenUntilItUsesIt() {
        a.version = 4;
        assertThat(a.join().response().error()).isEqualTo(GroupError.MEMBER_ID_REQUIRED);
        assertThat(a.memberId).isEqualTo("a");
        assertThat(shard.image.groups()).isEmpty();

        assertThat(a.join().response().error()).isEqualTo(GroupError.NONE);
        assertThat(group(shard).members()).containsOnlyKeys("a");
    }

    @Test
    void aRebalanceWaitsForAPendingIdUntilThatExpiresOrLeaves() {
        stabilize(a);
        b.version = 4;
        b.join();
        assertThat(a.join().joined).isNotDone();
        shard.pass(SESSION.plus(TICKS));
        assertThat(a.response().generation()).isEqualTo(2);
        assertThat(b.join().response().error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);

        var _ = a.sync(a);
        c.version = 4;
        c.join();
        assertThat(a.join().joined).isNotDone();
        assertThat(c.leave()).isEqualTo(GroupError.NONE);
        assertThat(a.response().generation()).isEqualTo(3);
    }

    @Test
    void pendingIdsDoNotKeepAGroupFromBecomingEmpty() {
        stabilize(a);
        b.version = 4;
        b.timeouts = new Timeouts(600_000, 600_000);
        b.join();

        shard.pass(SESSION.plus(TICKS));

        assertThat(group(shard).state()).isEqualTo(State.EMPTY);
        assertThat(b.join().response().generation()).isEqualTo(3);
    }

    @Test
    void eachNewMemberExtendsTheInitialDelayUpToTheRebalanceTimeout() {
        for (ClassicClient client : List.of(a, b, c)) {
            client.settings = new Settings(Duration.ofSeconds(3), 100);
            client.timeouts = new Timeouts(10_000, 6_000);
            client.join();
            shard.pass(Duration.ofMillis(1_900));
            assertThat(a.joined).isNotDone();
        }
        shard.pass(TICKS.multipliedBy(2));

        assertThat(a.response().generation()).isEqualTo(1);
        assertThat(a.response().members()).hasSize(3);
    }

    @Test
    void aShortInitialDelayEndsOnTimeOnAnIdleShard() {
        shard.pass(Duration.ofMillis(1_100));
        a.settings = new Settings(Duration.ofMillis(10), 100);
        assertThat(a.join().joined).isNotDone();
        shard.pass(Duration.ofMillis(150));
        assertThat(a.joined).isDone();
    }

    @Test
    void theCommonProtocolWithTheMostVotesIsSelected() {
        a.supporting("sticky", "range", "roundrobin");
        b.supporting("roundrobin", "range", "sticky");
        c.supporting("own", "roundrobin", "range");
        stabilize(a, b, c);

        assertThat(a.response().protocolName()).isEqualTo("roundrobin");
        assertThat(a.response().members())
                .extracting(JoinResponse.Member::metadata)
                .containsExactly(bytes("aroundrobin"), bytes("broundrobin"), bytes("croundrobin"));
    }

    @Test
    void aMemberThatDoesNotFitIsRejectedAndDisturbsNobody() {
        a.protocolType = "connect";
        stabilize(a);
        ClassicGroup before = group(shard);

        assertThat(b.join().response().error()).isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        b.protocolType = "connect";
        assertThat(b.supporting("other").join().response().error())
                .isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(done(a.sync(Map.of(), "other")).error())
                .isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(group(shard)).isEqualTo(before);
    }

    @Test
    void aFirstMemberNeedsAProtocolTypeAndAProtocol() {
        a.protocolType = "";
        assertThat(a.join().response().error()).isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(b.supporting().join().response().error())
                .isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(shard.image.groups()).isEmpty();
    }

    @Test
    void anUnchangedFollowerRejoinsWithoutARebalanceButALeaderOrAChangedFollowerDoesNot() {
        stabilize(a, b);
        assertThat(b.join().response().generation()).isEqualTo(1);
        assertThat(done(b.sync()).assignment()).isEqualTo(bytes("for b"));

        assertThat(a.join().joined).isNotDone();
        assertThat(b.join().response().generation()).isEqualTo(2);
        assertThat(a.join().response().generation()).as("a lost response").isEqualTo(2);

        assertThat(b.supporting("range").join().joined).isNotDone();
        assertThat(a.join().response().generation()).isEqualTo(3);
    }

    @Test
    void onlyTheLeadersFirstSyncAssigns() {
        stabilize(a);
        assertThat(done(a.sync(Map.of("a", bytes("other")), "range")).assignment())
                .isEqualTo(bytes("for a"));
    }

    @Test
    void aRepeatedRequestAnswersTheOneItReplaces() {
        stabilize(a, b);
        CompletableFuture<JoinResponse> firstJoin = a.join().joined;
        a.join();
        assertThat(done(firstJoin).error()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        b.join();

        CompletableFuture<SyncResponse> firstSync = b.sync();
        assertThat(b.sync()).isNotDone();
        assertThat(done(firstSync).error()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
    }

    @Test
    void aMemberThatHeartbeatsButDoesNotRejoinIsRemovedAtTheRebalanceTimeout() {
        stabilize(a);
        b.join();
        a.heartbeatFor(REBALANCE.minus(TICKS));
        assertThat(b.joined).as("a waiting member outlasts its session timeout").isNotDone();
        a.heartbeatFor(TICKS.multipliedBy(2));

        assertThat(b.response().leaderId()).isEqualTo("b");
        assertThat(a.heartbeat()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aShortRebalanceTimeoutDoublesWhileRemovedMembersMayComeBack() {
        Timeouts timeouts = new Timeouts(10_000, 1_000);
        ClassicClient d = new ClassicClient(shard, "d");
        List.of(a, b, c, d).forEach(client -> client.timeouts = timeouts);
        stabilize(a);

        assertJoinWaits(b, Duration.ofSeconds(1));
        assertJoinWaits(c, Duration.ofSeconds(2));
        c.heartbeatFor(SESSION);
        assertJoinWaits(d, Duration.ofSeconds(1));
    }

    @Test
    void aRebalanceTimeoutAboveTheSessionTimeoutNeverGrows() {
        stabilize(a);
        b.join();
        a.heartbeatFor(REBALANCE.plus(TICKS));
        var _ = b.sync(b);

        c.join();
        b.heartbeatFor(REBALANCE.plus(TICKS));

        assertThat(c.response().members()).hasSize(1);
    }

    /** The other member does not rejoin, and is removed after {@code wait}. */
    private void assertJoinWaits(ClassicClient client, Duration wait) {
        client.join();
        shard.pass(wait.minus(TICKS));
        assertThat(client.joined).isNotDone();
        shard.pass(TICKS.multipliedBy(2));
        assertThat(client.response().members()).hasSize(1);
        assertThat(done(client.sync(client)).error()).isEqualTo(GroupError.NONE);
    }

    @Test
    void aLeaderThatHeartbeatsButDoesNotSyncIsRemovedAtTheRebalanceTimeout() {
        a.join();
        b.join();
        a.join();
        CompletableFuture<SyncResponse> waiting = b.sync();
        a.heartbeatFor(REBALANCE.plus(TICKS));

        assertThat(done(waiting).error()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        assertThat(group(shard).members()).containsOnlyKeys("b");
    }

    @Test
    void aSilentMemberIsRemovedAtItsSessionTimeout() {
        stabilize(a, b);
        a.heartbeatFor(SESSION.minus(TICKS));
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
        a.heartbeatFor(TICKS.multipliedBy(2));

        assertThat(a.heartbeat()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        assertThat(group(shard).reason()).isEqualTo("b timed out");
    }

    @Test
    void aNewMemberDoesNotWaitForEver() {
        a.timeouts = new Timeouts(10_000, Integer.MAX_VALUE);
        stabilize(a);
        b.join();
        a.heartbeatFor(Duration.ofMinutes(5).plus(TICKS));

        assertThat(b.response().error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aPausedCoordinatorRemovesNobody() {
        stabilize(a);
        shard.clock.advance(SESSION.multipliedBy(3));
        shard.pass(TICKS);
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
    }

    @Test
    void leavingAnswersTheMembersWaitingRequestAndTheLastOneEmptiesTheGroup() {
        stabilize(a, b);
        a.join();
        assertThat(a.leave()).isEqualTo(GroupError.NONE);
        assertThat(a.response().error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(b.leave()).isEqualTo(GroupError.NONE);
        assertThat(b.leave()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);

        assertThat(group(shard).status())
                .isEqualTo(
                        new ClassicGroup.Status(State.EMPTY, 2, "consumer", "", "", "a rejoined"));
    }

    @Test
    void aStableGenerationSurvivesAFailoverFromASnapshot() {
        stabilize(a, b);
        ShardImage before = shard.image;
        shard.pass(SESSION.minus(TICKS));
        shard.image =
                ShardImage.restored(
                        shard.image.index(),
                        before.term(),
                        shard.image.lastBatchSequence(),
                        before.records());
        shard.failOver();
        shard.pass(SESSION.minus(TICKS));

        assertThat(shard.image.groups()).isEqualTo(before.groups());
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
        assertThat(done(a.sync()).assignment()).isEqualTo(bytes("for a"));
        shard.pass(TICKS.multipliedBy(2));
        assertThat(group(shard).members()).containsOnlyKeys("a");
    }

    @Test
    void aFailoverAnswersWaitingRequestsAndTheRebalanceContinues() {
        stabilize(a, b);
        a.join();
        shard.failOver();
        assertThat(failure(a.joined).code()).isEqualTo(ErrorCode.NOT_COORDINATOR);

        assertThat(b.heartbeat()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        a.join();
        assertThat(b.join().response().generation()).isEqualTo(2);
        shard.failOver();
        assertThat(done(a.sync(a, b)).error()).isEqualTo(GroupError.NONE);
    }

    @Test
    void aCoordinatorWithoutAMajoritySendsHeartbeatsElsewhere() {
        stabilize(a);
        shard.stalls();
        var _ = a.sendCommit(A0, 1);
        shard.pass(Duration.ofSeconds(3));

        CompletableFuture<GroupError> heartbeat =
                shard.coordinator.classic().heartbeat("g", a.identity(), 1);
        shard.loop.runDue();

        assertThat(failure(heartbeat).code()).isEqualTo(ErrorCode.QUORUM_LOST);
    }
}
