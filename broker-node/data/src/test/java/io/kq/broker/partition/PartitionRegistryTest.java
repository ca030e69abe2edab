package io.kq.broker.partition;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.files.SeenMetadata;
import io.kq.broker.partition.follower.Follower;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.log.LogConfig;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.config.TopicConfig;
import io.kq.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartitionRegistryTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final MemoryLogStore store = new MemoryLogStore();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private PartitionRegistry registry = newProcess();

    private PartitionRegistry newProcess() {
        return newProcess(NoOtherNodes.outside());
    }

    private PartitionRegistry newProcess(PartitionDependencies outside) {
        return new PartitionRegistry(
                store,
                metadata,
                1,
                Clock.system(),
                (where, cause) -> faults.add(where + ": " + cause),
                TopicSettings.BUILT_IN,
                outside);
    }

    /** Holds the first subscription. */
    private static final class SilentLeader implements LeaderLinks {
        private record Asked(Follower follower, Subscribe subscription) {}

        private final CompletableFuture<Asked> first = new CompletableFuture<>();

        @Override
        public void subscribe(Follower follower, Subscribe asked) {
            first.complete(new Asked(follower, asked));
        }

        @Override
        public void unsubscribe(Follower follower, Unsubscribe over) {}

        @Override
        public void acknowledge(Follower follower, Acknowledge said) {}

        void announceLogStart(long offset) {
            eventually("subscribed", first::isDone);
            Subscribe asked = first.join().subscription();
            first.join()
                    .follower()
                    .pushed(asked.generation(), asked.leaderEpoch(), offset, offset, List.of());
        }
    }

    @BeforeEach
    void register() {
        metadata.broker(1, 9092, 40);
        registry.registered(40);
    }

    @AfterEach
    void close() {
        registry.close();
        assertThat(faults).isEmpty();
    }

    private PartitionLeader leaderOf(String topic, int partition) {
        eventually(
                "leads " + topic + "-" + partition,
                () -> registry.route(topic, partition, null) instanceof PartitionLeader);
        return (PartitionLeader) registry.route(topic, partition, null);
    }

    private RejectedException refusal(String topic, int partition, @Nullable UUID id) {
        return catchThrowableOfType(
                RejectedException.class, () -> registry.route(topic, partition, id));
    }

    @Test
    void leadsAssignedPartitionsAndRoutesTheOthers() {
        metadata.broker(2, 4711, 1);
        UUID id = metadata.topic("t", Map.of(), 1, 2);
        assertThat(leaderOf("t", 0).reads().latestOffset()).isZero();
        assertThat(registry.route("t", 1, id))
                .isInstanceOfSatisfying(
                        RemoteLeader.class,
                        r -> {
                            assertThat(r.nodeId()).isEqualTo(2);
                            assertThat(r.clientAddress()).isEqualTo("127.0.0.1:4711");
                            assertThat(r.notLeader().metadata())
                                    .containsEntry("leader_id", "2")
                                    .containsEntry("leader_address", "127.0.0.1:4711");
                        });
        assertThat(store.partitions()).containsExactly(new TopicIdPartition(id, 0));
    }

    @Test
    void routingErrorsNameTheirCause() {
        UUID id = metadata.topic("first_topic", Map.of(), 1);
        metadata.lead("first_topic", 0, PartitionImage.NO_LEADER, List.of(1));
        RejectedException typo = refusal("frist_topic", 0, null);
        assertThat(typo.code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        assertThat(typo.metadata()).containsEntry("suggestion", "first_topic");
        assertThat(refusal("first_topic", 7, null).code()).isEqualTo(ErrorCode.PARTITION_NOT_FOUND);
        assertThat(refusal("first_topic", -1, null).code())
                .isEqualTo(ErrorCode.PARTITION_NOT_FOUND);
        assertThat(refusal("first_topic", 0, new UUID(9, 9)).code())
                .isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        assertThat(refusal("first_topic", 0, id).code()).isEqualTo(ErrorCode.NO_LEADER);
    }

    @Test
    void stepsDownWhenAnotherLeadsAndLeadsAgainInALaterEpoch() {
        metadata.topic("t", Map.of(), 1);
        PartitionLeader first = leaderOf("t", 0);
        Turn turn = new Turn(Clock.system());
        turn.begin();
        first.append(List.of(new PendingAppend(Batches.opaque(4, 10), Acks.NONE, 0, null)), turn);
        turn.end();
        metadata.lead("t", 0, 2, List.of(1, 2));
        eventually("stepped down", () -> !first.isLeading());
        metadata.lead("t", 0, 1, List.of(1, 2));
        PartitionLeader second = leaderOf("t", 0);
        assertThat(second).isNotSameAs(first);
        assertThat(second.leaderEpoch()).isEqualTo(2);
        assertThat(second.reads().latestOffset()).isEqualTo(4);
    }

    @Test
    void aNewEpochOfTheSameLeaderIsAnotherLeader() {
        metadata.topic("t", Map.of(), 1);
        PartitionLeader first = leaderOf("t", 0);
        metadata.lead("t", 0, 1, List.of(1));
        eventually("stepped down", () -> !first.isLeading());
        assertThat(leaderOf("t", 0).leaderEpoch()).isEqualTo(1);
    }

    /** This happens at every start: dynamic configs arrive with the metadata. */
    @Test
    void appliesConfigChangedWhileTheLogIsOpening() {
        CompletableFuture<Void> go = new CompletableFuture<>();
        store.beforeOpening(go::join);
        metadata.topic("t", Map.of(), 1);
        limitBatchesTo20Bytes();
        registry.timers().submit(() -> go.complete(null));

        assertRefusesLargerBatches(leaderOf("t", 0));
    }

    @Test
    void appliesConfigChangedAfterAFollowerReplacedItsLog() {
        SilentLeader leader = new SilentLeader();
        PartitionDependencies none = NoOtherNodes.outside();
        registry.close();
        registry =
                newProcess(
                        new PartitionDependencies(
                                leader, none.controller(), none.core(), none.memories()));
        registry.registered(40);
        TopicIdPartition id = new TopicIdPartition(metadata.topic("t", Map.of(), 2), 0);
        metadata.lead("t", 0, 2, List.of(1, 2));
        leader.announceLogStart(50);
        eventually("replaced", () -> registry.logOf(id).orElseThrow().logStartOffset() == 50);

        limitBatchesTo20Bytes();
        metadata.lead("t", 0, 1, List.of(1, 2));

        assertRefusesLargerBatches(leaderOf("t", 0));
    }

    private void limitBatchesTo20Bytes() {
        registry.configure(new TopicSettings(Map.of(TopicConfig.MAX_MESSAGE_BYTES, "20")));
    }

    private static void assertRefusesLargerBatches(PartitionLeader leader) {
        Turn turn = new Turn(Clock.system());
        turn.begin();
        assertThatThrownBy(() ->
                        leader.append(
                                List.of(
                                        new PendingAppend(
                                                Batches.opaque(1, 100), Acks.NONE, 0, null)),
                                turn))
                .hasMessage("too large");
        turn.end();
    }

    /** M7. */
    @Test
    void recreatedTopicHasNoOldData() {
        UUID old = metadata.topic("t", Map.of(), 1);
        PartitionLeader first = leaderOf("t", 0);
        Turn turn = new Turn(Clock.system());
        turn.begin();
        first.append(List.of(new PendingAppend(Batches.opaque(4, 10), Acks.NONE, 0, null)), turn);
        turn.end();
        metadata.delete("t");
        eventually("gone", () -> !first.isLeading() && store.partitions().isEmpty());
        assertThat(refusal("t", 0, null).code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
        metadata.topic("t", Map.of(), 1);
        assertThat(leaderOf("t", 0).reads().latestOffset()).isZero();
        assertThat(refusal("t", 0, old).code()).isEqualTo(ErrorCode.TOPIC_NOT_FOUND);
    }

    @Test
    void deletesLogThatIsReassignedElsewhere() {
        metadata.topic("t", Map.of(), 1);
        leaderOf("t", 0);
        metadata.lead("t", 0, 2, List.of(2));
        eventually("deleted", () -> store.partitions().isEmpty());
    }

    @Test
    void unknownLogsAreSetAsideOnlyWhenTheImageShowsThisProcessRegistered() {
        TopicIdPartition stray = new TopicIdPartition(new UUID(7, 7), 0);
        metadata.topic("t", Map.of(), 1);
        leaderOf("t", 0);
        store.open(stray, "lost", LogConfig.defaults());
        registry.registered(42);
        metadata.broker(1, 9092, 41);
        metadata.topic("u", Map.of(), 1);
        eventually("log opened", () -> store.partitions().size() == 3);
        assertThat(store.partitions()).as("an older registration").contains(stray);
        metadata.broker(1, 9092, 42);
        eventually("stray set aside", () -> !store.partitions().contains(stray));
        assertThat(store.strays()).hasSize(1);
        assertThat(store.partitions()).hasSize(2);
    }

    @Test
    void compactsNothingByMetadataThatItHasRefused() {
        TopicIdPartition id =
                new TopicIdPartition(
                        metadata.topic("t", Map.of("cleanup.policy", "compact"), 1), 0);
        eventually("compacted", () -> registry.compacted().size() == 1);
        registry.close();
        CompletableFuture<String> refusal = new CompletableFuture<>();
        DiskHistory newerDisks =
                new DiskHistory() {
                    @Override
                    public List<SeenMetadata> read() {
                        return List.of(
                                new SeenMetadata(
                                        1_000, Optional.empty(), Set.of(), Map.of(), false));
                    }

                    @Override
                    public void onRollback(String evidence) {
                        refusal.complete(evidence);
                    }
                };
        PartitionDependencies usual = NoOtherNodes.outside();
        registry =
                newProcess(
                        new PartitionDependencies(
                                usual.leaders(),
                                usual.controller(),
                                usual.core(),
                                usual.memories(),
                                newerDisks,
                                usual.tiers(),
                                usual.threads()));
        eventually("log opened", () -> registry.logOf(id).isPresent());

        registry.registered(40);
        eventually("refused", refusal::isDone);

        assertThat(registry.compacted()).isEmpty();
    }

    @Test
    void leadsAndDeletesNothingByAnImageFromBeforeItsRegistration() {
        metadata.topic("t", Map.of(), 1);
        Turn turn = new Turn(Clock.system());
        turn.begin();
        leaderOf("t", 0)
                .append(
                        List.of(new PendingAppend(Batches.opaque(4, 10), Acks.NONE, 0, null)),
                        turn);
        turn.end();
        registry.close();
        registry = newProcess();
        eventually("not ready", () -> refusal("t", 0, null).code() == ErrorCode.NOT_READY);
        metadata.lead("t", 0, 2, List.of(2));
        metadata.lead("t", 0, 1, List.of(1, 2));
        metadata.commitLate("t", 0);
        assertThat(refusal("t", 0, null).code()).isEqualTo(ErrorCode.NOT_READY);
        registry.registered(42);
        metadata.broker(1, 9092, 42);
        assertThat(leaderOf("t", 0).reads().logEndOffset()).isEqualTo(4);
    }

    @Test
    void deletesReplicasRemovedDuringDowntimeOnceRegistered() {
        metadata.topic("t", Map.of(), 1);
        metadata.topic("u", Map.of(), 1);
        leaderOf("t", 0);
        leaderOf("u", 0);
        registry.close();
        registry = newProcess();
        metadata.lead("t", 0, 2, List.of(2));
        metadata.delete("u");
        assertThat(store.partitions()).hasSize(2);
        registry.registered(42);
        metadata.broker(1, 9092, 42);
        eventually("deleted", () -> store.partitions().isEmpty());
    }

    @Test
    void givesNoRoleToALogWithALaterLeaderEpochThanTheMetadata() {
        TopicIdPartition id = new TopicIdPartition(metadata.topic("t", Map.of(), 1), 0);
        leaderOf("t", 0);
        registry.close();
        store.log(id).append(Batches.opaque(4, 10), 3, 0);

        registry = newProcess();
        registry.registered(40);

        eventually("refused", () -> !faults.isEmpty());
        assertThat(faults.remove(0)).contains("t-0 has leader epoch 3, but the quorum has only 0");
        assertThat(refusal("t", 0, null).code()).isEqualTo(ErrorCode.NOT_READY);
    }

    @Test
    void keepsItsLeadersWhenItRegistersAgain() {
        metadata.topic("t", Map.of(), 1);
        PartitionLeader leader = leaderOf("t", 0);
        registry.registered(42);
        metadata.broker(1, 9092, 42);
        metadata.topic("u", Map.of(), 1);
        leaderOf("u", 0);
        assertThat(leaderOf("t", 0)).isSameAs(leader);
    }

    @Test
    void damagedLogFailsItsRequestsButNotTheNode() {
        store.failOpens(ErrorCode.STORAGE_FAULT);
        metadata.topic("t", Map.of(), 1);
        eventually("refused", () -> refusal("t", 0, null).code() == ErrorCode.STORAGE_FAULT);
        store.failOpens(null);
        metadata.topic("u", Map.of(), 1);
        leaderOf("u", 0);
    }

    @Test
    @Tag("heavy")
    void retriesOpeningALogAfterAFullDisk() {
        store.failOpens(ErrorCode.DISK_FULL);
        metadata.topic("t", Map.of(), 1);
        eventually("refused", () -> refusal("t", 0, null).code() == ErrorCode.DISK_FULL);

        store.failOpens(null);

        assertThat(leaderOf("t", 0).reads().latestOffset()).isZero();
    }

    @Test
    void closingResignsAll() {
        metadata.topic("t", Map.of(), 1);
        PartitionLeader leader = leaderOf("t", 0);
        registry.close();
        assertThat(leader.isLeading()).isFalse();
        assertThat(refusal("t", 0, null).code()).isEqualTo(ErrorCode.NOT_READY);
    }

    @Test
    void createsNoLogForATopicDeletedBeforeItsRegistration() {
        registry.close();
        AtomicInteger opened = new AtomicInteger();
        store.beforeOpening(opened::incrementAndGet);
        registry = newProcess();
        metadata.topic("gone", Map.of(), 1, 1, 1);
        metadata.delete("gone");
        metadata.topic("t", Map.of(), 1);

        registry.registered(42);
        metadata.broker(1, 9092, 42);

        leaderOf("t", 0);
        registry.close();
        assertThat(opened).hasValue(1);
    }

    @Test
    void deletesLogsInBatchesWithoutDelayingNewLogs() {
        CompletableFuture<Void> go = new CompletableFuture<>();
        AtomicInteger rounds = new AtomicInteger();
        store.beforeDeleting(() -> {
            rounds.incrementAndGet();
            go.join();
        });
        metadata.topic("old", Map.of(), 1, 1, 1, 1, 1, 1, 1, 1);
        IntStream.range(0, 8).forEach(partition -> leaderOf("old", partition));

        metadata.delete("old");
        metadata.topic("new", Map.of(), 1);
        try {
            leaderOf("new", 0);
        } finally {
            go.complete(null);
        }

        eventually("deleted", () -> store.partitions().size() == 1);
        assertThat(rounds).hasValueLessThan(8);
    }

    @Test
    void replicaReassignedDuringItsDeletionStartsEmpty() {
        CompletableFuture<Void> go = new CompletableFuture<>();
        store.beforeDeleting(go::join);
        TopicIdPartition id = new TopicIdPartition(metadata.topic("t", Map.of(), 1), 0);
        PartitionLeader first = leaderOf("t", 0);
        var before = store.log(id);

        metadata.lead("t", 0, 2, List.of(2));
        metadata.lead("t", 0, 1, List.of(1));
        registry.timers().submit(() -> go.complete(null));

        eventually("stepped down", () -> !first.isLeading());
        leaderOf("t", 0);
        assertThat(registry.logOf(id).orElseThrow()).isSameAs(store.log(id)).isNotSameAs(before);
    }
}
