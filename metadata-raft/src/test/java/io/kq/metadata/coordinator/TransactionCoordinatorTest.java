package io.kq.metadata.coordinator;

import static io.kq.metadata.transaction.TransactionState.COMPLETE_COMMIT;
import static io.kq.metadata.transaction.TransactionState.ONGOING;
import static io.kq.metadata.transaction.TransactionState.PREPARE_COMMIT;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.classic.MemberIdentity;
import io.kq.metadata.completion.TransactionPorts;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.PendingOffsets;
import io.kq.metadata.transaction.Marker;
import io.kq.metadata.transaction.Participants;
import io.kq.metadata.transaction.ProducerEpoch;
import io.kq.metadata.transaction.Transaction;
import io.kq.metadata.transaction.TransactionKey;
import io.kq.metadata.transaction.TransactionRequest;
import io.kq.metadata.transaction.TransactionRequest.Add;
import io.kq.metadata.transaction.TransactionRequest.End;
import io.kq.metadata.transaction.TransactionRequest.Init;
import io.kq.metadata.transaction.TransactionState;
import io.kq.metadata.transaction.TransactionStatus;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions in a running coordinator: markers, timers, limits, and pending offsets. */
class TransactionCoordinatorTest implements TransactionPorts {

    private static final TopicIdPartition A0 = new TopicIdPartition(SimulatedShard.A, 0);
    private static final Participants PARTITION = Participants.of(List.of(A0), 5);
    private static final Participants OTHER_PARTITION =
            Participants.of(List.of(new TopicIdPartition(SimulatedShard.A, 1)), 5);
    private static final int TIMEOUT_MILLIS = 10_000;

    private final SimulatedShard shard = new SimulatedShard();
    private final List<Marker> written = new ArrayList<>();
    private boolean hasLeader = true;
    private boolean deleted;
    private long nextProducerId;

    @BeforeEach
    void connect() {
        shard.transactions.link().connect(this);
    }

    @Override
    public CompletableFuture<Long> nextProducerId() {
        return completedFuture(nextProducerId++);
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, TopicIdPartition partition) {
        if (!hasLeader) {
            throw new RejectedException(ErrorCode.NO_LEADER, "no leader");
        }
        written.add(marker);
        return completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> writeMarker(Marker marker, String groupId) {
        return shard.coordinator.transactions().writeMarker(groupId, marker);
    }

    @Override
    public boolean isDeleted(UUID topicId, long metadataIndex) {
        return deleted && metadataIndex == PARTITION.metadataIndex();
    }

    private <T> CompletableFuture<T> settled(CompletableFuture<T> reply) {
        shard.loop.runDue();
        return reply;
    }

    private <T> T result(CompletableFuture<T> reply) {
        assertThat(settled(reply)).isDone();
        return reply.join();
    }

    private void assertFails(CompletableFuture<?> reply, ErrorCode code) {
        assertThatThrownBy(() -> result(reply))
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    private CompletableFuture<TransactionStatus> submit(String id, TransactionRequest request) {
        return settled(shard.coordinator.transactions().submit(id, request));
    }

    private CompletableFuture<TransactionStatus> init(String id) {
        return submit(id, new Init(TIMEOUT_MILLIS, Optional.empty()));
    }

    private TransactionStatus open(String id, Participants participants) {
        return result(submit(id, new Add(result(init(id)).producer(), participants, false)));
    }

    private ProducerEpoch end(String id, TransactionStatus open, boolean commit) {
        return result(submit(id, new End(open.producer(), commit, true))).producer();
    }

    /** Commits without waiting for the response. Returns the producer's next epoch. */
    private ProducerEpoch decideCommit(String id) {
        var _ = submit(id, new End(open(id, PARTITION).producer(), true, true));
        return shard.image.transactions().get(id).orElseThrow().status().producer();
    }

    private Optional<TransactionState> stored(String id) {
        return shard.image.transactions().get(id).map(Transaction::state);
    }

    private CompletableFuture<CommitOutcome> send(
            long offset, CompletableFuture<TransactionKey> enlisted, long producerId) {
        TransactionalOffsets offsets =
                new TransactionalOffsets(
                        "t",
                        producerId,
                        "g",
                        new MemberIdentity("", ""),
                        -1,
                        Map.of(A0, new GroupDecisions.Commit(offset, -1, "")));
        return settled(shard.coordinator.transactions().commitOffsets(offsets, () -> enlisted));
    }

    private TransactionStatus openWithOffset(String id, long offset) {
        TransactionStatus open = open(id, Participants.ofGroup("g"));
        assertThat(
                        result(send(offset, completedFuture(open.latest()), open.producer().id()))
                                .error())
                .isEqualTo(GroupError.NONE);
        return open;
    }

    private GroupImage group() {
        return shard.image.groupOrEmpty("g");
    }

    private long committed() {
        return Optional.ofNullable(group().offsets().get(A0))
                .map(CommittedOffset::offset)
                .orElse(-1L);
    }

    @Test
    void aTransactionCostsTwoLogEntries() {
        ProducerEpoch producer = result(init("t")).producer();
        int before = shard.entries;
        for (int i = 0; i < 5; i++) {
            TransactionStatus open = result(submit("t", new Add(producer, PARTITION, false)));
            result(
                    shard.coordinator
                            .transactions()
                            .enlist("t", new Add(producer, PARTITION, true)));
            producer = end("t", open, true);
        }
        assertThat(shard.entries - before).isEqualTo(10);
        assertThat(written)
                .extracting(marker -> marker.transaction().number())
                .containsExactly(1, 2, 3, 4, 5);
        assertThat(result(shard.coordinator.transactions().describe("t")).map(Transaction::state))
                .contains(COMPLETE_COMMIT);

        shard.pass(Duration.ofSeconds(1));
        assertThat(stored("t")).contains(COMPLETE_COMMIT);
        assertThat(shard.transactions.counts().commits().sum()).isEqualTo(5);
    }

    /** A deposed coordinator would let the producer write into its previous transaction. */
    @Test
    void aProducerThatAddsAKnownPartitionWaitsForTheLog() {
        TransactionStatus open = open("t", PARTITION);
        shard.stalls();

        assertThat(submit("t", new Add(open.producer(), PARTITION, false))).isNotDone();
    }

    @Test
    void theNextTransactionWaitsForTheMarkersButNotForever() {
        hasLeader = false;
        ProducerEpoch next = decideCommit("t");
        CompletableFuture<TransactionStatus> first = submit("t", new Add(next, PARTITION, false));
        shard.pass(Duration.ofSeconds(3));
        assertFails(first, ErrorCode.CONCURRENT_TRANSACTIONS);

        CompletableFuture<TransactionStatus> second = submit("t", new Add(next, PARTITION, false));
        assertThat(second).isNotDone();
        hasLeader = true;
        shard.pass(Duration.ofMillis(500));
        assertThat(result(second).latest().number()).isEqualTo(2);
    }

    /** A restore from a backup keeps the logs, and loses what only the coordinator knows. */
    @Test
    void aCommitIsAcknowledgedOnlyWhenEveryPartitionHasItsMarker() {
        hasLeader = false;
        End commit = new End(open("t", PARTITION).producer(), true, true);
        CompletableFuture<TransactionStatus> first = submit("t", commit);
        assertThat(stored("t")).contains(PREPARE_COMMIT);
        assertThat(first).isNotDone();

        shard.pass(Duration.ofSeconds(3));
        assertFails(first, ErrorCode.CONCURRENT_TRANSACTIONS);
        assertMayHaveCommitted(first);
        CompletableFuture<TransactionStatus> second = submit("t", commit);
        shard.failOver();
        assertMayHaveCommitted(second);
        CompletableFuture<TransactionStatus> third = submit("t", commit);
        assertThat(third).isNotDone();

        hasLeader = true;
        shard.pass(Duration.ofSeconds(1));
        assertThat(result(third).producer()).isEqualTo(commit.producer().next());
        assertThat(written).extracting(Marker::commit).containsExactly(true);
    }

    private void assertMayHaveCommitted(CompletableFuture<?> reply) {
        assertThatThrownBy(() -> result(reply))
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class, error -> assertThat(error.definite()).isFalse());
    }

    @Test
    void anAbortDoesNotWaitForItsMarkers() {
        hasLeader = false;
        end("t", open("t", PARTITION), false);
        assertThat(stored("t")).contains(TransactionState.PREPARE_ABORT);
    }

    @Test
    void theNextCoordinatorWritesTheSameMarker() {
        hasLeader = false;
        ProducerEpoch next = decideCommit("t");
        CompletableFuture<TransactionStatus> waiting = submit("t", new Add(next, PARTITION, false));

        hasLeader = true;
        shard.failOver();
        shard.pass(Duration.ofSeconds(2));

        assertFails(waiting, ErrorCode.NOT_COORDINATOR);
        assertThat(written)
                .containsExactly(new Marker(new TransactionKey(0, 1), (short) 1, true, true));
        assertThat(stored("t")).contains(COMPLETE_COMMIT);
    }

    @Test
    void aDeletedTopicNeedsNoMarker() {
        hasLeader = false;
        decideCommit("t");
        shard.pass(Duration.ofSeconds(2));
        assertThat(stored("t")).contains(PREPARE_COMMIT);

        deleted = true;
        shard.pass(Duration.ofSeconds(2));
        assertThat(stored("t")).contains(COMPLETE_COMMIT);
    }

    @Test
    void aFailoverDoesNotExtendTheTimeout() {
        open("t", PARTITION);
        shard.pass(Duration.ofSeconds(9));
        shard.failOver();
        shard.pass(Duration.ofMillis(900));
        assertThat(stored("t")).contains(ONGOING);

        shard.pass(Duration.ofMillis(1_200));
        assertThat(written).extracting(Marker::commit).containsExactly(false);
        assertThat(shard.transactions.counts().timeouts().sum()).isEqualTo(1);
    }

    @Test
    void anIdleIdExpiresAndOneThatIsCompletingDoesNot() {
        ProducerEpoch idle = result(init("idle")).producer();
        hasLeader = false;
        decideCommit("busy");

        shard.clock.advance(SimulatedShard.RETENTION);
        shard.pass(Duration.ofSeconds(2));

        assertThat(shard.image.transactions().byId()).containsOnlyKeys("busy");
        assertThat(shard.image.transactions().heldBytes())
                .isEqualTo(shard.image.transactions().get("busy").orElseThrow().heldBytes());
        assertFails(
                submit("idle", new Add(idle, PARTITION, false)),
                ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void atTheMemoryLimitNewIdsAreRejectedAndKnownOnesGoOn() {
        shard.offsetBytesMax = 4 * 1_000;
        for (int i = 0; shard.image.transactions().heldBytes() < 1_000; i++) {
            result(init("t" + i));
        }
        assertFails(init("new"), ErrorCode.LIMIT_EXCEEDED);

        TransactionStatus open = open("t0", Participants.ofGroup("g"));
        assertFails(
                submit("t0", new Add(open.producer(), PARTITION, false)), ErrorCode.LIMIT_EXCEEDED);
        end("t0", open, false);
    }

    @Test
    void nearTheMemoryLimitIdsThatWereUsedOnceMakeWayForNewOnes() {
        ProducerEpoch evicted = end("once", open("once", PARTITION), true);
        end("reused", open("reused", PARTITION), true);
        end("reused", open("reused", PARTITION), true);
        hasLeader = false;
        decideCommit("busy");
        shard.pass(Duration.ofSeconds(2));
        shard.offsetBytesMax = 4 * shard.image.transactions().heldBytes();
        shard.pass(Duration.ofMinutes(1));
        assertFails(init("new"), ErrorCode.LIMIT_EXCEEDED);

        shard.clock.advance(Duration.ofMinutes(15));
        shard.pass(Duration.ofSeconds(2));

        assertThat(shard.image.transactions().byId()).containsOnlyKeys("reused", "busy");
        assertThat(result(init("once")).producer().id()).isNotEqualTo(evicted.id());
        assertFails(
                submit("once", new Add(evicted, PARTITION, false)),
                ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    /** Commits a transaction with two partitions, whose log entry takes 1 ms. */
    private ProducerEpoch afterTwoPartitions() {
        ProducerEpoch producer = result(init("t")).producer();
        shard.stalls();
        CompletableFuture<TransactionStatus> open =
                submit("t", new Add(producer, PARTITION.plus(OTHER_PARTITION), false));
        shard.clock.advance(Duration.ofMillis(1));
        shard.answers();
        return end("t", result(open), true);
    }

    @Test
    void theFirstWritesOfATransactionShareOneLogEntry() {
        ProducerEpoch producer = afterTwoPartitions();
        int before = shard.entries;

        CompletableFuture<TransactionStatus> first =
                submit("t", new Add(producer, PARTITION, false));
        result(submit("t", new Add(producer, OTHER_PARTITION, false)));

        assertThat(result(first).state()).isEqualTo(ONGOING);
        assertThat(shard.entries - before).isEqualTo(1);
    }

    @Test
    void aLoneProducersCommitDoesNotWaitAfterItsEnlistments() {
        ProducerEpoch producer = afterTwoPartitions();
        shard.stalls();
        var _ = submit("t", new Add(producer, PARTITION, false));
        CompletableFuture<TransactionStatus> open =
                submit("t", new Add(producer, OTHER_PARTITION, false));
        shard.clock.advance(Duration.ofMillis(10));
        shard.answers();

        assertThat(submit("t", new End(result(open).producer(), true, true))).isCompleted();
    }

    @Test
    void aWriteWaitsForOthersNoLongerThanALogEntryTakes() {
        CompletableFuture<TransactionStatus> only =
                submit("t", new Add(afterTwoPartitions(), PARTITION, false));
        shard.clock.advance(Duration.ofMillis(1));

        assertThat(result(only).state()).isEqualTo(ONGOING);
    }

    @Test
    void nothingIsWrittenBeforeTheUpgrade() {
        shard.metadataVersion = FeatureLevel.METADATA_TRANSACTIONS - 1;
        assertFails(init("t"), ErrorCode.UPGRADE_NEEDED);
        assertThat(shard.entries).isZero();
    }

    @Test
    void offsetsArePendingUntilTheOutcome() {
        TransactionStatus first = openWithOffset("t", 5);
        assertThat(committed()).isEqualTo(-1);
        assertThat(group().pending().partitions()).containsExactly(A0);
        end("t", first, true);
        assertThat(committed()).isEqualTo(5);
        long bytes = shard.image.offsetBytes();

        end("t", openWithOffset("t", 9), false);
        assertThat(committed()).isEqualTo(5);
        assertThat(group().pending()).isEqualTo(PendingOffsets.NONE);
        assertThat(shard.image.offsetBytes()).isEqualTo(bytes);
    }

    @Test
    void theOffsetThatWasSentLastWins() {
        TransactionStatus older = openWithOffset("older", 1);
        TransactionStatus newer = openWithOffset("newer", 2);
        end("newer", newer, true);
        end("older", older, true);
        assertThat(committed()).isEqualTo(2);

        older = openWithOffset("older", 3);
        end("newer", openWithOffset("newer", 4), false);
        end("older", older, true);
        assertThat(committed()).isEqualTo(3);

        older = openWithOffset("older", 5);
        result(
                shard.coordinator.submit(
                        shard.decisions.setOffsets(
                                "g", Map.of(A0, new GroupDecisions.Commit(6, -1, "")), false)));
        end("older", older, true);
        assertThat(committed()).isEqualTo(6);
    }

    @Test
    void aCommitThatItsMarkerOvertookLeavesNothingPending() {
        TransactionStatus open = open("t", Participants.ofGroup("g"));
        CompletableFuture<TransactionKey> slow = new CompletableFuture<>();
        CompletableFuture<CommitOutcome> late = send(5, slow, open.producer().id());
        end("t", open, false);

        slow.complete(open.latest());

        assertFails(late, ErrorCode.INVALID_TXN_STATE);
        assertThat(group().pending().isEmpty()).isTrue();
    }

    @Test
    void pendingOffsetsKeepTheirGroupAndGoWithTheirTopic() {
        TransactionStatus open = openWithOffset("t", 5);
        assertThat(group().isAbandoned(Duration.ZERO, Long.MAX_VALUE)).isFalse();

        shard.topics.clear();
        shard.coordinator.topicsChanged(TopicIndex.EMPTY, Set.of(SimulatedShard.A));
        shard.loop.runDue();
        end("t", open, true);

        assertThat(group().partitionsWithOffsets()).isEmpty();
        assertThat(shard.image.offsetBytes()).isZero();
    }

    @Test
    void pendingOffsetsCountTowardsTheMemoryLimit() {
        shard.offsetBytesMax = 1 << 20;
        TransactionStatus open = open("t", Participants.ofGroup("g"));
        shard.offsetBytesMax = 100;
        assertFails(
                send(5, completedFuture(open.latest()), open.producer().id()),
                ErrorCode.LIMIT_EXCEEDED);
    }
}
