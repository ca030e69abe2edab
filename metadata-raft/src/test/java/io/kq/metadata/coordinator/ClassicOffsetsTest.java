package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.A0;
import static io.kq.metadata.coordinator.ClassicClient.SESSION;
import static io.kq.metadata.coordinator.ClassicClient.TICKS;
import static io.kq.metadata.coordinator.ClassicClient.done;
import static io.kq.metadata.coordinator.ClassicClient.failure;
import static io.kq.metadata.coordinator.ClassicClient.group;
import static io.kq.metadata.coordinator.ClassicClient.stabilize;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.ShardImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Rules 13, 15 and 16 of classic groups: commits, and one offset store for all group types. */
class ClassicOffsetsTest {

    private final SimulatedShard shard = new SimulatedShard();
    private final ClassicClient a = new ClassicClient(shard, "a");
    private final ClassicClient b = new ClassicClient(shard, "b");
    private final ClassicClient c = new ClassicClient(shard, "c");

    private long committed(TopicIdPartition partition) {
        return shard.image.groupOrEmpty("g").offsets().entrySet().stream()
                .filter(offset -> offset.getKey().equals(partition))
                .mapToLong(offset -> offset.getValue().offset())
                .findFirst()
                .orElse(-1);
    }

    private <R> CompletableFuture<R> run(ShardOperation<R> operation) {
        CompletableFuture<R> result = shard.coordinator.submit(operation);
        shard.loop.runDue();
        return result;
    }

    @Test
    void aMemberCommitsInItsGenerationExceptWhileTheAssignmentIsAwaited() {
        stabilize(a);
        assertThat(a.commit(1)).isEqualTo(GroupError.NONE);
        b.join();
        assertThat(a.commit(2)).as("before it rejoins").isEqualTo(GroupError.NONE);
        a.join();
        assertThat(a.commit(3)).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        var _ = a.sync(a, b);
        a.generation--;
        assertThat(a.commit(4)).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(c.commit(5)).as("not a member").isEqualTo(GroupError.UNKNOWN_MEMBER_ID);

        assertThat(committed(A0)).isEqualTo(2);
    }

    @Test
    void aCommitKeepsTheSessionAlive() {
        stabilize(a);
        for (int offset = 0; offset < 3; offset++) {
            shard.pass(SESSION.minus(TICKS));
            assertThat(a.commit(offset)).isEqualTo(GroupError.NONE);
        }
    }

    @Test
    void aCommitBehindItsMembersRemovalInTheSameEntryIsRejected() {
        stabilize(a, b);
        var _ = shard.coordinator.classic().leave("g", List.of(a.identity()));
        CompletableFuture<CommitOutcome> late = a.sendCommit(A0, 1);
        shard.loop.runDue();

        assertThat(done(late).error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aClientOutsideAnyGroupCreatesAGroupWithoutAProtocolType() {
        a.generation = 1;
        assertThat(a.commit(7)).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(shard.image.groups()).isEmpty();

        assertThat(b.commit(7)).isEqualTo(GroupError.NONE);
        assertThat(group(shard)).isEqualTo(ClassicGroup.empty("g", 0));
        assertThat(committed(A0)).isEqualTo(7);
    }

    @Test
    void belowLevelThreeOffsetsAreStoredInReleasedRecordsAndJoinsNameTheUpgrade() {
        shard.metadataVersion = FeatureLevel.METADATA_KAFKA - 1;
        assertThat(a.commit(7)).isEqualTo(GroupError.NONE);
        b.version = 9;

        RejectedException error = failure(b.join().joined);

        assertThat(error.code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
        assertThat(error).hasMessageContainingAll("classic group protocol", "kq cluster upgrade");
        assertThat(shard.image.records())
                .allMatch(record -> record.readableFrom() <= shard.metadataVersion);

        shard.metadataVersion = FeatureLevel.METADATA_KAFKA;
        stabilize(c);
        assertThat(committed(A0)).isEqualTo(7);
    }

    @Test
    void noOperationCanWriteARecordAboveTheClustersLevel() {
        stabilize(a);
        ShardImage written = shard.image;
        shard.metadataVersion = FeatureLevel.METADATA_KAFKA - 1;

        CompletableFuture<Boolean> copy =
                run((image, now) -> new ShardOperation.Decided<>(written.records(), true));

        assertThat(failure(copy).code()).isEqualTo(ErrorCode.UPGRADE_NEEDED);
    }

    @Test
    void anEmptyGroupChangesItsTypeAndKeepsItsOffsetsAndEpoch() {
        stabilize(a);
        assertThat(a.commit(7)).isEqualTo(GroupError.NONE);
        assertThat(a.leave()).isEqualTo(GroupError.NONE);

        SimulatedMember streaming = SimulatedMember.join(shard, "m");
        assertThat(streaming.committed).isEqualTo(Map.of(0, 7L));
        assertThat(streaming.state().epoch()).isEqualTo(3);
        assertThat(streaming.commits(0, 8).values()).allMatch(error -> error.isEmpty());
        streaming.leaves();

        b.protocolType = "connect";
        assertThat(b.join().response().generation()).isEqualTo(5);
        assertThat(committed(A0)).isEqualTo(8);
        assertThat(ShardImage.EMPTY.with(shard.image.records()).groupBytes())
                .isEqualTo(shard.image.groupBytes());
    }

    @Test
    void membersThatAreNotConsumersNeverShareAGroupWithConsumers() {
        a.protocolType = "connect";
        b.protocolType = "connect";
        stabilize(a);
        assertThat(SimulatedMember.join(shard, "m").fencedWith)
                .isEqualTo(ErrorCode.FAILED_PRECONDITION);
        assertThat(a.heartbeat()).isEqualTo(GroupError.NONE);
        assertThat(a.leave()).isEqualTo(GroupError.NONE);

        SimulatedMember streaming = SimulatedMember.join(shard, "m");
        assertThat(b.join().response().error()).isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        b.memberId = "m";
        b.generation = streaming.state().epoch();
        assertThat(b.heartbeat()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);

        assertThat(streaming.fencedWith).isNull();
    }

    @Test
    void aConsumerGroupMemberCommitsAnyPartitionInItsEpochAndOnlyItsOwnInAnOlderOne() {
        SimulatedMember first = SimulatedMember.join(shard, "m1");
        SimulatedMember.join(shard, "m2");
        first.releases();
        TopicIdPartition kept = first.state().assigned().firstKey();
        TopicIdPartition released = new TopicIdPartition(SimulatedShard.A, 1 - kept.partition());
        a.memberId = "m1";

        a.generation = 1;
        CompletableFuture<CommitOutcome> own = a.sendCommit(kept, 1);
        CompletableFuture<CommitOutcome> stale = a.sendCommit(released, 2);
        shard.loop.runDue();
        assertThat(done(own).error()).isEqualTo(GroupError.NONE);
        assertThat(done(stale).error()).isEqualTo(GroupError.STALE_MEMBER_EPOCH);
        assertThat(committed(released)).isEqualTo(-1);

        a.generation = 2;
        var _ = a.sendCommit(released, 3);
        assertThat(b.commit(4)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(committed(released)).isEqualTo(3);
    }

    @Test
    void theInitialOffsetOfANewPartitionDoesNotOverwriteACommitOfTheSameEntry() {
        SimulatedMember.join(shard, "m").leaves();
        TopicIdPartition added = new TopicIdPartition(SimulatedShard.A, 2);
        shard.topics.put("a", new Topic(SimulatedShard.A, 3));

        shard.coordinator.topicsChanged(TopicIndex.of(shard.topics), Set.of());
        CompletableFuture<CommitOutcome> commit = a.sendCommit(added, 9);
        shard.loop.runDue();

        assertThat(done(commit).error()).isEqualTo(GroupError.NONE);
        assertThat(committed(added)).isEqualTo(9);
    }

    @Test
    void administratorsChangeOrDeleteOnlyAnEmptyGroup() {
        stabilize(a);
        Map<TopicIdPartition, Commit> reset = Map.of(A0, new Commit(3, -1, ""));
        List<ShardOperation<?>> operations =
                List.of(
                        shard.decisions.setOffsets("g", reset, false),
                        shard.decisions.deleteOffsets("g", Set.of(A0)),
                        shard.decisions.delete("g"));
        for (ShardOperation<?> operation : operations) {
            assertThat(failure(run(operation)))
                    .hasMessageContaining("1 active member(s), such as a on host");
        }
        assertThat(a.leave()).isEqualTo(GroupError.NONE);

        assertThat(run(operations.get(0))).isCompleted();
        assertThat(group(shard).status().protocolType()).isEqualTo("consumer");
        assertThat(committed(A0)).isEqualTo(3);
        assertThat(run(operations.get(2))).isCompleted();
        assertThat(shard.image.groups()).isEmpty();
        assertThat(shard.image.groupBytes()).isZero();
    }

    @Test
    void aDeletedTopicTakesItsOffsetsAlongAndLeavesTheGroupAlone() {
        stabilize(a);
        assertThat(a.commit(1)).isEqualTo(GroupError.NONE);
        ClassicGroup before = group(shard);

        shard.topics.clear();
        shard.coordinator.topicsChanged(TopicIndex.EMPTY, Set.of(SimulatedShard.A));
        shard.loop.runDue();

        assertThat(committed(A0)).isEqualTo(-1);
        assertThat(group(shard)).isEqualTo(before);
    }

    @Test
    void anEmptyClassicGroupWithoutOffsetsIsDeletedAfterTenMinutes() {
        shard.followed = false;
        stabilize(a);
        a.heartbeatFor(Duration.ofMinutes(11));
        assertThat(a.leave()).isEqualTo(GroupError.NONE);

        shard.pass(Duration.ofMinutes(9));
        assertThat(shard.image.groups()).containsOnlyKeys("g");
        shard.pass(Duration.ofMinutes(2));
        assertThat(shard.image.groups()).isEmpty();
        assertThat(shard.image.groupBytes()).isZero();
    }

    @Test
    void anEmptyConsumerGroupWithoutOffsetsIsKeptForTheRetention() {
        shard.followed = false;
        SimulatedMember.join(shard, "m").leaves();

        shard.pass(SimulatedShard.RETENTION.minusMinutes(1));

        assertThat(shard.image.groups()).containsOnlyKeys("g");
    }

    @Test
    void aCommitsRetentionTimeOutlastsTheClustersRetention() {
        shard.followed = false;
        a.retentionMillis = SimulatedShard.RETENTION.multipliedBy(2).toMillis();
        assertThat(a.commit(1)).isEqualTo(GroupError.NONE);

        shard.pass(SimulatedShard.RETENTION.multipliedBy(2).minusMinutes(1));
        assertThat(committed(A0)).isEqualTo(1);
        shard.pass(Duration.ofMinutes(2));
        assertThat(shard.image.groups()).isEmpty();
    }

    @Test
    void aGroupWithoutMembersLosesOnlyTheTopicsThatItNoLongerCommitsTo() {
        shard.followed = false;
        TopicIdPartition idle = new TopicIdPartition(A0.topicId(), 1);
        TopicIdPartition left = new TopicIdPartition(new UUID(7, 7), 0);
        shard.creates("left", new Topic(left.topicId(), 1));
        for (TopicIdPartition partition : List.of(A0, idle, left)) {
            var _ = a.sendCommit(partition, 1);
        }
        shard.pass(SimulatedShard.RETENTION.minusMinutes(1));
        assertThat(a.commit(2)).isEqualTo(GroupError.NONE);
        assertThat(committed(left)).isEqualTo(1);

        shard.pass(Duration.ofMinutes(2));

        assertThat(shard.image.groupOrEmpty("g").offsets()).containsOnlyKeys(A0, idle);
    }

    @Test
    void retentionStartsWhenTheLastMemberIsGone() {
        a.timeouts = new Timeouts((int) SimulatedShard.RETENTION.multipliedBy(2).toMillis(), 1_000);
        shard.followed = false;
        stabilize(a);
        assertThat(a.commit(1)).isEqualTo(GroupError.NONE);
        shard.pass(SimulatedShard.RETENTION.plusMinutes(1));
        assertThat(a.leave()).isEqualTo(GroupError.NONE);

        shard.pass(SimulatedShard.RETENTION.minusMinutes(1));
        assertThat(shard.image.groups()).containsOnlyKeys("g");
        shard.pass(Duration.ofMinutes(2));
        assertThat(shard.image.groups()).isEmpty();
    }
}
