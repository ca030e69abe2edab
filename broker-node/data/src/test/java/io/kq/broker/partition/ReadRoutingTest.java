package io.kq.broker.partition;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.KeptMemories;
import io.kq.broker.doubles.MemoryHistory;
import io.kq.broker.doubles.MemoryLogStore;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.fetch.LocalRead;
import io.kq.broker.fetch.PartitionRead;
import io.kq.broker.fetch.PartitionReads;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.core.leader.LagBounds;
import io.kq.broker.partition.core.leader.LeaderCore;
import io.kq.broker.partition.follower.Follower;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.PartitionImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.history.HistoryMark;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Clock;
import io.kq.runtime.ThreadSource;
import io.kq.runtime.heap.MemoryPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 in rack a has a replica of t-0. The test plays the other nodes, 2 and 3 in b and c. */
class ReadRoutingTest {

    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final ReadOptions NEAR = new ReadOptions("a", false, true);
    private static final ReadOptions ANYWHERE = new ReadOptions("", false, true);

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final ScriptedLeader leader = new ScriptedLeader();
    private final List<String> told = new CopyOnWriteArrayList<>();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final MemoryLogStore store = new MemoryLogStore();
    private final PartitionRegistry registry =
            new PartitionRegistry(
                    store,
                    metadata,
                    1,
                    Clock.system(),
                    (where, cause) -> faults.add(cause),
                    TopicSettings.BUILT_IN,
                    new PartitionDependencies(
                            leader,
                            new NoOtherNodes(),
                            new LeaderCore(new LagBounds(1L << 40, 1L << 40)),
                            new KeptMemories()));
    private final ReadRouting routing = registry.readRouting();

    private static final class ScriptedLeader implements LeaderLinks {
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

        Follower follower() {
            return first.join().follower();
        }

        /** Pushes a batch of five records for each base offset. */
        void push(long highWatermark, long... baseOffsets) {
            Subscribe asked = first.join().subscription();
            List<BatchBytes> batches =
                    LongStream.of(baseOffsets)
                            .mapToObj(base ->
                                    BatchBytes.of(Batches.sent(base, asked.leaderEpoch(), 5)))
                            .toList();
            follower().pushed(asked.generation(), asked.leaderEpoch(), highWatermark, 0, batches);
        }

        void die() {
            follower().lost(first.join().subscription().generation());
        }
    }

    /** Follows node 2, with 10 records of which 5 are committed. */
    @BeforeEach
    void follow() {
        metadata.brokerInRack(1, 2001, "a");
        metadata.brokerInRack(2, 2002, "b");
        metadata.brokerInRack(3, 2003, "c");
        registry.registered(1);
        metadata.topic("t", Map.of(), 2, 2);
        metadata.lead("t", 0, 2, ALL, ALL);
        leader.push(5, 0, 5);
        settle();
    }

    @AfterEach
    void close() {
        registry.close();
        assertThat(faults).isEmpty();
    }

    /** Waits until the registry has acted on all changes so far. */
    private void settle() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        registry.timers().submit(() -> done.complete(null));
        done.join();
    }

    /** It first saves the history, on another thread. */
    private void awaitLeading() {
        settle();
        eventually("node 1 leads", () -> registry.leaderOf(leader.follower().id()).isLeading());
    }

    private void controllerLost(boolean lost) {
        registry.updateControllerLost(lost);
        settle();
    }

    private ReadRoute route(ReadOptions options) {
        return routing.route("t", 0, null, options);
    }

    private ReadReplica watched(ReadOptions options) {
        ReadReplica replica = (ReadReplica) route(options);
        replica.addWatcher(
                new PartitionWatcher() {
                    @Override
                    public void onAdvanced() {
                        told.add("readable to " + replica.reads().readableEnd());
                    }

                    @Override
                    public void onResigned(RejectedException reason) {
                        told.add(reason.code().name());
                    }
                });
        return replica;
    }

    private static long readFrom(ReadReplica replica, long offset) {
        try (LogSlice slice = replica.reads().read(offset, 1 << 20)) {
            return slice.nextOffset();
        }
    }

    private static RejectedException refusal(ThrowingCallable call) {
        return catchThrowableOfType(RejectedException.class, call);
    }

    @Test
    void aFollowerServesUpToItsHighWatermarkAndWakesConsumersWhenItMoves() {
        assertThat(leader.follower().hasConsumers()).isFalse();
        ReadReplica replica = watched(NEAR);
        assertThat(replica.reads().watermarks())
                .isEqualTo(new Watermarks(5, 5, 0, ReadSource.FOLLOWER));
        assertThat(readFrom(replica, 0)).isEqualTo(5);
        assertThat(leader.follower().hasConsumers()).isTrue();

        leader.push(5, 10);
        assertThat(told).isEmpty();
        leader.push(10);

        assertThat(told).containsExactly("readable to 10");
        assertThat(readFrom(replica, 0)).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"records", "timeout", "resignation", "cancellation"})
    void aLongPollStopsWatchingAfter(String event) {
        ReadReplica replica = (ReadReplica) route(NEAR);
        FetchTarget atEnd =
                new FetchTarget(
                        1,
                        "t",
                        0,
                        5,
                        FetchTarget.Form.PACKED,
                        1 << 20,
                        null,
                        FetchTarget.NO_EPOCH,
                        FetchTarget.NO_EPOCH,
                        Isolation.READ_UNCOMMITTED,
                        NEAR);
        Duration wait = event.equals("timeout") ? Duration.ofMillis(1) : Duration.ofHours(1);
        try (PartitionReads reads =
                new PartitionReads(registry, ThreadSource.SYSTEM, MemoryPlan.PROCESS)) {
            CompletableFuture<List<PartitionRead>> poll =
                    reads.poll(List.of(new LocalRead(atEnd, replica)), 1 << 20, wait);
            switch (event) {
                case "records" -> {
                    assertThat(replica.isWatched()).isTrue();
                    leader.push(10);
                    assertThat(poll.join().get(0).nextOffset()).isEqualTo(10);
                }
                case "timeout" -> assertThat(poll.join().get(0).nextOffset()).isEqualTo(5);
                case "resignation" -> {
                    leader.die();
                    assertThat(poll.join().get(0).failure())
                            .extracting(RejectedException::code)
                            .isEqualTo(ErrorCode.NOT_LEADER);
                }
                default -> assertThat(poll.cancel(false)).isTrue();
            }
            eventually("the replica is not watched", () -> !replica.isWatched());
        }
    }

    @Test
    void aFollowerServesOnlyItsOwnRackAndOnlyIfRacksCount() {
        assertThat(route(ANYWHERE)).isInstanceOf(RemoteLeader.class);
        assertThat(route(new ReadOptions("c", false, true))).isInstanceOf(RemoteLeader.class);
        routing.setRackAware(false);
        assertThat(route(NEAR)).isInstanceOf(RemoteLeader.class);
    }

    @Test
    void aFollowerServesAConsumerOfAnyRackThatItNeedNotReset() {
        assertThat(routing.routeToAnyReplica("t", 0, null, ANYWHERE, 10)).isSameAs(route(NEAR));
        assertThat(routing.routeToAnyReplica("t", 0, null, ANYWHERE, 11))
                .isInstanceOf(RemoteLeader.class);
        store.log(leader.follower().id()).removeBefore(5);
        assertThat(routing.routeToAnyReplica("t", 0, null, ANYWHERE, 4))
                .isInstanceOf(RemoteLeader.class);

        metadata.isr("t", 0, List.of(2, 3));
        settle();
        assertThat(routing.routeToAnyReplica("t", 0, null, ANYWHERE, 5))
                .isInstanceOf(RemoteLeader.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"isr", "leader", "controller", "epoch", "replica"})
    void consumersLeaveAFollowerThatLoses(String what) {
        ReadReplica replica = watched(NEAR);
        switch (what) {
            case "isr" -> metadata.isr("t", 0, List.of(2, 3));
            case "leader" -> leader.die();
            case "controller" -> controllerLost(true);
            case "epoch" -> metadata.lead("t", 0, 3, ALL, ALL);
            default -> metadata.lead("t", 0, 2, List.of(2, 3), List.of(2, 3));
        }
        settle();

        assertThat(told).containsExactly("NOT_LEADER");
        assertThat(refusal(() -> readFrom(replica, 0)).code()).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(route(NEAR)).isInstanceOf(RemoteLeader.class);
    }

    @Test
    void aFollowerJudgesOffsetsAndEpochsAsKip392Says() {
        leader.push(20);
        ReadReplica replica = (ReadReplica) route(NEAR);

        replica.checkReplicated(10);
        assertThat(refusal(() -> replica.checkReplicated(20)).code())
                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);
        assertThat(refusal(() -> replica.checkReplicated(21)).code())
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
        assertThat(refusal(() -> replica.reads().checkCurrentEpoch(0)).code())
                .isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
        assertThat(refusal(() -> replica.reads().checkCurrentEpoch(2)).code())
                .isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH);
        assertThat(routing.route("t", 0, null, NEAR, 10)).isSameAs(replica);
        assertThat(routing.route("t", 0, null, NEAR, 11)).isInstanceOf(RemoteLeader.class);
    }

    @Test
    void withoutLeaderAndControllerAReplicaServesWhatItKnowsUntilOneIsBack() {
        metadata.isr("t", 0, List.of(2, 3));
        leader.die();
        assertThat(route(ANYWHERE)).isInstanceOf(RemoteLeader.class);
        controllerLost(true);

        ReadReplica replica = watched(ANYWHERE);
        assertThat(replica.source()).isEqualTo(ReadSource.STALE);
        assertThat(readFrom(replica, 0)).isEqualTo(5);
        assertThat(replica.reads().latestOffset()).isEqualTo(5);
        assertThat(refusal(() -> readFrom(replica, 11)).code()).isEqualTo(ErrorCode.QUORUM_LOST);
        assertThat(route(new ReadOptions("a", false, false))).isInstanceOf(RemoteLeader.class);

        controllerLost(false);
        assertThat(told).containsExactly("NOT_LEADER");
        assertThat(route(ANYWHERE)).isInstanceOf(RemoteLeader.class);
    }

    @Test
    void aPartitionWithoutALeaderIsReadOnlyWithoutAController() {
        metadata.lead("t", 0, PartitionImage.NO_LEADER, ALL, List.of(2));
        settle();
        assertThat(refusal(() -> route(ANYWHERE)).code()).isEqualTo(ErrorCode.NO_LEADER);

        controllerLost(true);

        assertThat(readFrom((ReadReplica) route(ANYWHERE), 0)).isEqualTo(5);
    }

    @Test
    void aNewLeaderThatCannotLearnItsHighWatermarkServesWhatItKnewAsAFollower() {
        metadata.lead("t", 0, 1, ALL, List.of(1, 3));
        controllerLost(true);

        ReadReplica replica = watched(ANYWHERE);
        assertThat(replica.source()).isEqualTo(ReadSource.STALE);
        assertThat(readFrom(replica, 0)).isEqualTo(5);
        ReadReplica strict = (ReadReplica) route(new ReadOptions("", false, false));
        assertThat(refusal(strict.reads()::latestOffset).code())
                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);

        metadata.lead("t", 0, 3, ALL, List.of(3));
        settle();
        assertThat(told).containsExactly("NOT_LEADER");
    }

    @Test
    void aLeaderElectedAfterAnUncleanElectionServesNothingThatItKnewBeforeIt() {
        leader.push(10);
        metadata.leadUncleanly("t", 0, 3, ALL);
        metadata.lead("t", 0, 1, ALL);
        metadata.commitLate("t", 0);
        awaitLeading();

        ReadReplica replica = (ReadReplica) route(ANYWHERE);
        assertThat(replica.reads().highWatermark()).isZero();
        assertThat(refusal(replica.reads()::latestOffset).code())
                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);
    }

    @Test
    void theWinnerOfAnUncleanElectionKeepsItsHighWatermarkAlsoInLaterEpochs() {
        leader.push(10);
        metadata.leadUncleanly("t", 0, 1, ALL);
        awaitLeading();
        assertThat(((ReadReplica) route(ANYWHERE)).reads().latestOffset()).isEqualTo(10);

        metadata.lead("t", 0, 1, ALL);
        settle();
        assertThat(((ReadReplica) route(ANYWHERE)).reads().latestOffset()).isEqualTo(10);
    }

    @Test
    @Tag("heavy")
    void theWinnerOfAnUncleanElectionServesOnAFullDiskAndSavesItsMarkLater() {
        leader.push(10);
        MemoryHistory history = store.log(leader.follower().id()).history();
        history.fail(true);
        metadata.leadUncleanly("t", 0, 1, ALL);
        awaitLeading();
        PartitionLeader winner = registry.leaderOf(leader.follower().id());
        assertThat(winner.reads().latestOffset()).isEqualTo(10);

        store.log(leader.follower().id()).failAppends(ErrorCode.DISK_FULL);
        RejectedException unconfirmed =
                Causes.rejection(
                        winner.deleteRecords(10).handle((start, failure) -> failure).join());
        assertThat(unconfirmed.code()).isEqualTo(ErrorCode.DISK_FULL);
        assertThat(unconfirmed.definite()).isFalse();

        history.fail(false);
        eventually(
                "saved", () -> history.mark().equals(HistoryMark.reaching(winner.leaderEpoch())));
    }

    @Test
    void aNodeWithoutAReplicaNamesTheOthersInSyncFirst() {
        metadata.lead("t", 1, 2, List.of(2, 4, 3), List.of(2, 3));
        assertThat(((RemoteLeader) routing.route("t", 1, null, ANYWHERE)).standIns()).isEmpty();

        controllerLost(true);

        assertThat(((RemoteLeader) routing.route("t", 1, null, ANYWHERE)).standIns())
                .containsExactly(3, 4);
    }

    private OptionalInt select(String rack, String listener, IntPredicate subscribed) {
        MetadataImage image = metadata.image();
        PartitionImage partition = image.topic("t").orElseThrow().partitions().get(0);
        return ReplicaSelector.select(image, partition, 0, rack, listener, subscribed);
    }

    @Test
    void aLeaderPrefersOnlyAFollowerThatCanServeTheConsumer() {
        String listener = BrokerImage.CLIENT_LISTENER;
        assertThat(select("c", listener, id -> true)).hasValue(3);
        assertThat(select("b", listener, id -> true)).as("the leader's rack").isEmpty();
        assertThat(select("d", listener, id -> true)).as("no replica").isEmpty();
        assertThat(select("c", "EXTERNAL", id -> true)).as("no such listener").isEmpty();
        assertThat(select("c", listener, id -> id != 3)).as("not subscribed").isEmpty();

        metadata.isr("t", 0, List.of(1, 2));
        assertThat(select("c", listener, id -> true)).as("out of sync").isEmpty();

        assertThat(select("a", listener, id -> true)).hasValue(1);
        metadata.metadataVersion(FeatureLevel.METADATA_TRANSACTIONS);
        assertThat(select("a", listener, id -> true)).as("during an upgrade").isEmpty();
    }
}
