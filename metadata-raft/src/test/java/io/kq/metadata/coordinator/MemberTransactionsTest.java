package io.kq.metadata.coordinator;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Members of a consumer group, and the offsets that transactions send for them. */
class MemberTransactionsTest {

    private static final TopicIdPartition A0 = new TopicIdPartition(SimulatedShard.A, 0);
    private static final TopicIdPartition A1 = new TopicIdPartition(SimulatedShard.A, 1);
    private static final TransactionKey TRANSACTION = new TransactionKey(7, 1);

    private final SimulatedShard shard = new SimulatedShard();

    private GroupError send(String memberId, int epoch, TopicIdPartition partition, long offset) {
        return send(memberId, epoch, partition, offset, true);
    }

    private GroupError sendAsKafka(SimulatedMember member, TopicIdPartition partition) {
        return send(member.id, member.state().epoch(), partition, 5, false);
    }

    private GroupError send(
            String memberId, int epoch, TopicIdPartition partition, long offset, boolean strict) {
        TransactionalOffsets offsets =
                new TransactionalOffsets(
                        "t",
                        TRANSACTION.producerId(),
                        "g",
                        new MemberIdentity(memberId, ""),
                        epoch,
                        Map.of(partition, new GroupDecisions.Commit(offset, -1, "")),
                        strict,
                        false);
        CompletableFuture<CommitOutcome> outcome =
                shard.coordinator
                        .transactions()
                        .commitOffsets(offsets, () -> completedFuture(TRANSACTION));
        shard.loop.runDue();
        return outcome.join().error();
    }

    private void end(boolean commit) {
        var _ =
                shard.coordinator
                        .transactions()
                        .writeMarker("g", new Marker(TRANSACTION, (short) 1, commit, true));
        shard.loop.runDue();
    }

    /** The member that takes over from one that left with offset 5 of partition 0 pending. */
    private SimulatedMember successor() {
        SimulatedMember first = SimulatedMember.join(shard, "first");
        first.commits(0, 2);
        assertThat(send(first.id, first.state().epoch(), A0, 5)).isEqualTo(GroupError.NONE);
        first.leaves();
        SimulatedMember second = SimulatedMember.join(shard, "second");
        assertThat(second.pending).containsExactly(A0);
        return second;
    }

    @Test
    void aNewOwnerIsToldTheOffsetOfACommittedTransaction() {
        SimulatedMember member = successor();
        end(true);
        assertThat(member.pending).isEmpty();
        assertThat(member.committed).containsEntry(0, 5L);
    }

    @Test
    void aNewOwnerKeepsTheOffsetAfterAnAbort() {
        SimulatedMember member = successor();
        end(false);
        assertThat(member.pending).isEmpty();
        assertThat(member.committed).containsEntry(0, 2L);
    }

    @Test
    void aCommitThatSupersedesThePendingOffsetEndsTheWait() {
        SimulatedMember member = successor();
        member.commits(0, 9);
        assertThat(member.pending).isEmpty();
        assertThat(member.committed).containsEntry(0, 9L);
    }

    @Test
    void aMembersOwnTransactionsDoNotRepeatItsAssignment() {
        SimulatedMember member = SimulatedMember.join(shard, "m");
        int before = member.assignments;
        send(member.id, member.state().epoch(), A0, 5);
        end(true);
        assertThat(member.assignments).isEqualTo(before);
    }

    @Test
    void onlyTheOwnerOfAPartitionMaySendItsOffset() {
        SimulatedMember first = SimulatedMember.join(shard, "first");
        SimulatedMember.join(shard, "second");
        first.releases();
        TopicIdPartition lost = first.state().assigned().containsKey(A0) ? A1 : A0;

        assertThat(send(first.id, first.state().epoch(), lost, 5))
                .isEqualTo(GroupError.STALE_MEMBER_EPOCH);
        assertThat(send("nobody", 1, lost, 5)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(send("", -1, lost, 5)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(shard.image.groupOrEmpty("g").pending().isEmpty()).isTrue();
    }

    @Test
    void aKafkaProducerMaySendOnlyOffsetsThatItsConsumerOwnsOrIsRevoking() {
        SimulatedMember first = SimulatedMember.join(shard, "first");
        SimulatedMember second = SimulatedMember.join(shard, "second");
        TopicIdPartition moving = first.state().revoking().firstKey();
        TopicIdPartition kept = first.state().assigned().firstKey();

        assertThat(sendAsKafka(second, moving)).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(sendAsKafka(second, kept)).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(shard.image.groupOrEmpty("g").pending().isEmpty()).isTrue();
        assertThat(sendAsKafka(first, moving)).isEqualTo(GroupError.NONE);

        first.releases();

        assertThat(sendAsKafka(first, moving)).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(sendAsKafka(first, kept)).isEqualTo(GroupError.NONE);
        assertThat(sendAsKafka(second, moving)).isEqualTo(GroupError.NONE);
        assertThat(send("", -1, moving, 5, false)).isEqualTo(GroupError.NONE);
    }

    @Test
    void aDelayedCopyDoesNotUndoALaterOffset() {
        for (long offset : new long[] {10, 20, 10}) {
            assertThat(send("", -1, A0, offset)).isEqualTo(GroupError.NONE);
        }
        end(true);
        assertThat(shard.image.groupOrEmpty("g").offsets().get(A0))
                .returns(20L, CommittedOffset::offset);
    }

    @Test
    void aKafkaProducerMaySendOffsetsOfTopicsThatTheGroupDoesNotConsume() {
        UUID other = new UUID(0, 2);
        shard.creates("other", new Topic(other, 1));
        SimulatedMember member = SimulatedMember.join(shard, "m");

        assertThat(sendAsKafka(member, new TopicIdPartition(other, 0))).isEqualTo(GroupError.NONE);
    }
}
