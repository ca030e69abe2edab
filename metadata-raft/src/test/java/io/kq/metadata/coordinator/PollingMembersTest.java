package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.heartbeat.HeartbeatErrors;
import io.kq.metadata.heartbeat.HeartbeatReply;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.MemberHeartbeat.Changes;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** KIP-848 members over a real coordinator and a simulated log. */
class PollingMembersTest {

    private static final Duration SESSION = Duration.ofSeconds(45);
    private static final TopicIdPartition A0 = new TopicIdPartition(SimulatedShard.A, 0);
    private static final TopicIdPartition A1 = new TopicIdPartition(SimulatedShard.A, 1);
    private static final Changes SUBSCRIBE =
            new Changes(
                    Optional.of(Set.of("a")),
                    Optional.empty(),
                    Optional.empty(),
                    OptionalInt.of(5_000));

    private final SimulatedShard shard = new SimulatedShard();
    private final PollingMembers members = new PollingMembers(shard::hasTopic);
    private MemberTiming timing = new MemberTiming((int) SESSION.toMillis(), 100, 1_000, 0);

    private CompletableFuture<HeartbeatReply> send(
            String id,
            String instanceId,
            int epoch,
            Changes changes,
            @Nullable Set<TopicIdPartition> owned) {
        CompletableFuture<HeartbeatReply> reply =
                members.heartbeat(
                        shard.coordinator,
                        new MemberHeartbeat(
                                "g",
                                id,
                                epoch,
                                instanceId,
                                new MemberHeartbeat.Client("client", "/10.0.0.1"),
                                changes,
                                Optional.ofNullable(owned)),
                        timing);
        shard.loop.runDue();
        assertThat(reply).isDone();
        return reply;
    }

    private HeartbeatReply join(String id) {
        return send(id, "", MemberHeartbeat.JOIN, SUBSCRIBE, Set.of()).join();
    }

    private HeartbeatReply beat(HeartbeatReply last) {
        return send(last.memberId(), "", last.memberEpoch(), Changes.NONE, null).join();
    }

    /** Returns the response with the member's assignment, also if that is unchanged. */
    private HeartbeatReply acknowledge(HeartbeatReply last) {
        HeartbeatReply next =
                send(last.memberId(), "", last.memberEpoch(), Changes.NONE, assigned(last)).join();
        return new HeartbeatReply(
                next.memberId(),
                next.memberEpoch(),
                next.intervalMillis(),
                next.assignment().or(last::assignment));
    }

    private static Set<TopicIdPartition> assigned(HeartbeatReply reply) {
        return reply.assignment().orElseThrow();
    }

    private static RejectedException error(CompletableFuture<HeartbeatReply> reply) {
        return (RejectedException) reply.handle((value, failure) -> failure.getCause()).join();
    }

    private ConsumerGroup group() {
        return shard.image.groupOrEmpty("g").consumerGroup();
    }

    @Test
    void unchangedHeartbeatWritesNothingAndSlowsDownToTheInterval() {
        HeartbeatReply reply = acknowledge(join("m1"));
        assertThat(assigned(reply)).containsExactly(A0, A1);
        int entries = shard.entries;
        List<Integer> intervals = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            reply = beat(reply);
            assertThat(reply.assignment()).isEmpty();
            intervals.add(reply.intervalMillis());
        }
        assertThat(intervals).containsExactly(200, 400, 800, 1_000, 1_000);
        assertThat(shard.entries).isEqualTo(entries);
    }

    @Test
    void partitionMovesOnlyAfterItsOwnerReportsThatItIsRevoked() {
        HeartbeatReply first = acknowledge(join("m1"));
        HeartbeatReply second = join("m2");
        assertThat(assigned(second)).isEmpty();
        first = beat(first);
        assertThat(assigned(first)).hasSize(1);
        beat(first);
        assertThat(beat(second).assignment()).isEmpty();
        acknowledge(first);
        assertThat(assigned(beat(second))).hasSize(1).doesNotContainAnyElementsOf(assigned(first));
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    @Test
    void assignmentIsRepeatedUntilTheMemberReportsIt() {
        HeartbeatReply first = acknowledge(join("m1"));
        join("m2");
        HeartbeatReply lost = beat(first);

        HeartbeatReply repeated = beat(first);

        assertThat(assigned(repeated)).hasSize(1).isEqualTo(assigned(lost));
        assertThat(beat(acknowledge(repeated)).assignment()).isEmpty();
    }

    @Test
    void partitionThatIsRevokedBeforeItIsReportedIsAssignedFirst() {
        HeartbeatReply first = acknowledge(join("m1"));
        shard.creates("a", new Topic(SimulatedShard.A, 3));
        assertThat(assigned(beat(first))).as("lost").hasSize(3);
        HeartbeatReply second = join("m2");

        HeartbeatReply next = beat(first);

        assertThat(assigned(next)).hasSize(3);
        next = acknowledge(next);
        assertThat(assigned(next)).containsExactly(A0, A1);
        acknowledge(next);
        assertThat(assigned(beat(second))).hasSize(1);
    }

    @Test
    void memberThatDropsATopicBeforeItReportsItIsAskedForAReport() {
        HeartbeatReply first = acknowledge(join("m1"));
        shard.creates("b", new Topic(new UUID(0, 2), 1));
        HeartbeatReply lost = send("m1", "", first.memberEpoch(), topics("a", "b"), null).join();
        assertThat(assigned(lost)).hasSize(3);

        HeartbeatReply next = send("m1", "", first.memberEpoch(), topics("a"), null).join();

        assertThat(assigned(next)).containsExactly(A0, A1);
        assertThat(error(send("m1", "", next.memberEpoch(), Changes.NONE, null)).code())
                .isEqualTo(ErrorCode.NOT_COORDINATOR);
        acknowledge(next);
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    @Test
    void topicThatIsDeletedBeforeItIsReportedNeedsNoReport() {
        HeartbeatReply first = acknowledge(join("m1"));
        shard.creates("b", new Topic(new UUID(0, 2), 1));
        HeartbeatReply next = send("m1", "", first.memberEpoch(), topics("a", "b"), null).join();

        shard.deletes("b");

        assertThat(assigned(beat(next))).containsExactly(A0, A1);
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    private static Changes topics(String... names) {
        return new Changes(
                Optional.of(Set.of(names)),
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty());
    }

    @Test
    void reportThatPredatesAnAssignmentDoesNotRevokeIt() {
        HeartbeatReply first = join("m1");
        HeartbeatReply second = join("m2");
        send("m1", "", first.memberEpoch(), Changes.NONE, Set.of()).join();
        assertThat(beat(second).assignment()).isEmpty();
    }

    @Test
    void partitionThatTheMemberNeverHeardOfNeedsNoReport() {
        HeartbeatReply first = acknowledge(join("m1"));
        HeartbeatReply second = join("m2");
        acknowledge(beat(first));
        assertThat(assigned(beat(second))).hasSize(1);
        send("m2", "", MemberHeartbeat.LEAVE, Changes.NONE, null).join();
        assertThat(group().member("m1").orElseThrow().assigned()).hasSize(2);
        assertThat(assigned(beat(join("m3")))).hasSize(1);
    }

    /** Reports each assignment until there is no new one. */
    private HeartbeatReply settle(HeartbeatReply last) {
        HeartbeatReply next = beat(last);
        Set<TopicIdPartition> reported = null;
        while (next.assignment().isPresent() && !assigned(next).equals(reported)) {
            reported = assigned(next);
            next = acknowledge(next);
        }
        return next;
    }

    @Test
    void memberKeepsWhatItReadsWhenAnotherIsReplacedBetweenItsHeartbeats() {
        shard.creates("a", new Topic(SimulatedShard.A, 4));
        HeartbeatReply replaced = acknowledge(join("m1"));
        HeartbeatReply staying = join("m2");
        settle(replaced);
        staying = settle(staying);
        Set<TopicIdPartition> read = assigned(staying);
        assertThat(read).hasSize(2);

        send("m1", "", MemberHeartbeat.LEAVE, Changes.NONE, null).join();
        HeartbeatReply successor = join("m3");

        assertThat(beat(staying).assignment().orElse(read)).isEqualTo(read);
        assertThat(assigned(beat(successor))).hasSize(2).doesNotContainAnyElementsOf(read);
    }

    @Test
    void noResponseBothRevokesAndAssigns() {
        Changes byRange =
                new Changes(
                        Optional.of(Set.of("a")),
                        Optional.empty(),
                        Optional.of("range"),
                        OptionalInt.of(5_000));
        HeartbeatReply replaced =
                acknowledge(send("m1", "", MemberHeartbeat.JOIN, byRange, Set.of()).join());
        HeartbeatReply staying = send("m2", "", MemberHeartbeat.JOIN, byRange, Set.of()).join();
        settle(replaced);
        staying = settle(staying);
        assertThat(assigned(staying)).containsExactly(A1);

        send("m1", "", MemberHeartbeat.LEAVE, Changes.NONE, null).join();
        send("m3", "", MemberHeartbeat.JOIN, byRange, Set.of()).join();

        HeartbeatReply revocation = beat(staying);
        assertThat(assigned(revocation)).isEmpty();
        assertThat(revocation.memberEpoch()).isEqualTo(staying.memberEpoch());
        assertThat(assigned(acknowledge(revocation))).containsExactly(A0);
    }

    @Test
    void nothingIsRevokedForAMemberThatLeftBeforeTheOwnersNextHeartbeat() {
        HeartbeatReply owner = acknowledge(join("m1"));
        join("m2");
        send("m2", "", MemberHeartbeat.LEAVE, Changes.NONE, null).join();

        HeartbeatReply next = beat(owner);

        assertThat(next.assignment()).isEmpty();
        assertThat(next.memberEpoch()).isEqualTo(group().epoch());
        assertThat(group().state()).isEqualTo(ConsumerGroup.State.STABLE);
    }

    @Test
    void responseToARevocationReportHasTheNewEpoch() {
        HeartbeatReply first = acknowledge(join("m1"));
        join("m2");
        shard.commitTime = Duration.ofMillis(5);
        HeartbeatReply revocation = beat(first);

        CompletableFuture<HeartbeatReply> reply =
                members.heartbeat(
                        shard.coordinator,
                        new MemberHeartbeat(
                                "g",
                                "m1",
                                revocation.memberEpoch(),
                                "",
                                new MemberHeartbeat.Client("client", "/10.0.0.1"),
                                Changes.NONE,
                                revocation.assignment()),
                        timing);
        for (int i = 0; i < 10; i++) {
            shard.loop.runDue();
            shard.clock.advance(Duration.ofMillis(5));
        }

        assertThat(reply.join().memberEpoch())
                .isEqualTo(group().epoch())
                .isGreaterThan(revocation.memberEpoch());
    }

    @Test
    void epochStaysValidForCommitsUntilTheMemberIsSentANewOne() {
        HeartbeatReply first = acknowledge(join("m1"));
        shard.creates("b", new Topic(new UUID(0, 2), 1));
        send("m2", "", MemberHeartbeat.JOIN, topics("b"), Set.of()).join();
        int known = first.memberEpoch();
        assertThat(group().member("m1").orElseThrow().epoch()).isGreaterThan(known);

        assertThat(members.effectiveEpoch("g", "m1", known)).isEqualTo(group().epoch());
        beat(first);
        assertThat(members.effectiveEpoch("g", "m1", known)).isEqualTo(known);
    }

    @Test
    void offsetsOfATopicThatTheGroupHasLeftExpire() {
        TopicIdPartition left = new TopicIdPartition(new UUID(0, 2), 0);
        shard.creates("b", new Topic(left.topicId(), 1));
        Commit commit = new Commit(1, -1, "");
        var _ =
                shard.coordinator.submit(
                        shard.decisions.setOffsets("g", Map.of(A0, commit, left, commit), false));
        shard.loop.runDue();
        HeartbeatReply member = acknowledge(join("m1"));

        for (long passed = 0; passed < SimulatedShard.RETENTION.toSeconds() + 60; passed += 10) {
            if (passed < SimulatedShard.RETENTION.toSeconds()) {
                assertThat(shard.image.groupOrEmpty("g").offsets()).containsOnlyKeys(A0, left);
            }
            shard.clock.advance(Duration.ofSeconds(10));
            member = beat(member);
        }

        assertThat(shard.image.groupOrEmpty("g").offsets()).containsOnlyKeys(A0);
    }

    @Test
    void sharesAGroupWithStreamingMembers() {
        SimulatedMember streaming = SimulatedMember.join(shard, "grpc");
        HeartbeatReply polling = join("kafka");
        assertThat(assigned(polling)).isEmpty();
        streaming.releases();
        assertThat(assigned(beat(polling))).hasSize(1);
        assertThat(streaming.share()).isEqualTo(1);
    }

    @Test
    void subscriptionChangesKeepTheFieldsThatAreNotSent() {
        shard.creates("b", new Topic(new UUID(0, 2), 1));
        HeartbeatReply joined = join("m1");
        Changes pattern =
                new Changes(
                        Optional.empty(),
                        Optional.of("b.*"),
                        Optional.empty(),
                        OptionalInt.empty());
        HeartbeatReply changed = send("m1", "", joined.memberEpoch(), pattern, null).join();
        assertThat(assigned(changed)).hasSize(3);
        shard.creates("b2", new Topic(new UUID(0, 3), 1));
        assertThat(assigned(beat(changed))).hasSize(4);
    }

    @Test
    void silentMemberIsRemovedAndMustRejoin() {
        HeartbeatReply reply = join("m1");
        shard.pass(SESSION.minusSeconds(1));
        beat(reply);
        shard.pass(SESSION.minusSeconds(1));
        assertThat(group().members()).hasSize(1);
        shard.pass(Duration.ofSeconds(2));
        assertThat(members.size()).isZero();
        assertThat(error(send("m1", "", reply.memberEpoch(), Changes.NONE, null)).code())
                .isEqualTo(ErrorCode.UNKNOWN_MEMBER);
        assertThat(assigned(join("m1"))).hasSize(2);
    }

    @Test
    void memberAdoptsAShorterSessionWithoutARebalance() {
        HeartbeatReply before = acknowledge(join("m1"));
        timing = new MemberTiming(3_000, 100, 50, 0);

        HeartbeatReply after = beat(before);

        assertThat(after.intervalMillis()).isEqualTo(50);
        assertThat(after.memberEpoch()).isEqualTo(before.memberEpoch());
        shard.pass(Duration.ofMillis(2_500));
        assertThat(group().members()).hasSize(1);
        shard.pass(Duration.ofSeconds(2));
        assertThat(group().members()).isEmpty();
    }

    @Test
    void longerSessionSurvivesAFailover() {
        HeartbeatReply reply = acknowledge(join("m1"));
        timing = new MemberTiming(120_000, 100, 1_000, 0);
        beat(reply);

        shard.failOver();
        shard.pass(SESSION.multipliedBy(2));

        assertThat(beat(reply).memberEpoch()).isEqualTo(reply.memberEpoch());
    }

    @Test
    void memberThatDoesNotRevokeIsRemovedAfterItsRebalanceTimeoutAndOneInterval() {
        HeartbeatReply first = join("m1");
        HeartbeatReply second = join("m2");
        shard.pass(Duration.ofMillis(5_800));
        beat(first);
        shard.pass(Duration.ofMillis(400));
        assertThat(assigned(beat(second))).hasSize(2);
    }

    @Test
    void fencesEpochsFromTheFutureAndThePast() {
        HeartbeatReply old = join("m1");
        shard.creates("a", new Topic(SimulatedShard.A, 3));
        HeartbeatReply current = beat(beat(old));
        for (int epoch : List.of(old.memberEpoch(), current.memberEpoch() + 1)) {
            assertThat(error(send("m1", "", epoch, Changes.NONE, null)).code())
                    .isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        }
        assertThat(assigned(join("m1"))).hasSize(3);
    }

    @Test
    void staticMemberIsReplacedOnlyAfterItLeavesAndKeepsItsPartitions() {
        HeartbeatReply old = send("m1", "pod-0", MemberHeartbeat.JOIN, SUBSCRIBE, Set.of()).join();
        RejectedException inUse = error(send("m2", "pod-0", 0, SUBSCRIBE, Set.of()));
        assertThat(inUse.code()).isEqualTo(ErrorCode.FAILED_PRECONDITION);
        assertThat(inUse.metadata()).containsEntry(HeartbeatErrors.INSTANCE_ID, "pod-0");

        HeartbeatReply left =
                send("m1", "pod-0", MemberHeartbeat.LEAVE_STATIC, Changes.NONE, null).join();
        assertThat(left.memberEpoch()).isEqualTo(MemberHeartbeat.LEAVE_STATIC);
        shard.pass(Duration.ofSeconds(10));
        HeartbeatReply next = send("m2", "pod-0", 0, SUBSCRIBE, Set.of()).join();
        assertThat(assigned(next)).isEqualTo(assigned(old));
        assertThat(group().epoch()).isEqualTo(old.memberEpoch());

        RejectedException fenced =
                error(send("m1", "pod-0", old.memberEpoch(), Changes.NONE, null));
        assertThat(fenced.code()).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(fenced.metadata()).containsEntry(HeartbeatErrors.INSTANCE_ID, "pod-0");
        assertThat(members.size()).isEqualTo(1);
    }

    @Test
    void failoverMovesNoPartition() {
        HeartbeatReply before = acknowledge(join("m1"));
        shard.failOver();
        assertThat(members.size()).isZero();
        HeartbeatReply after = beat(before);
        assertThat(after.memberEpoch()).isEqualTo(before.memberEpoch());
        assertThat(after.assignment()).isEqualTo(before.assignment());
    }

    @Test
    void newCoordinatorAsksForTheFullStateOfAMemberThatIsRevoking() {
        HeartbeatReply first = acknowledge(join("m1"));
        HeartbeatReply second = join("m2");
        shard.failOver();
        assertThat(error(send("m1", "", first.memberEpoch(), Changes.NONE, null)).code())
                .isEqualTo(ErrorCode.NOT_COORDINATOR);
        first = send("m1", "", first.memberEpoch(), SUBSCRIBE, Set.of(A0, A1)).join();
        assertThat(assigned(beat(second))).isEmpty();
        acknowledge(first);
        assertThat(assigned(beat(second))).hasSize(1);
    }
}
