package io.kq.broker.partition;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.partition.core.follower.FollowerEffect.Acknowledge;
import io.kq.broker.partition.core.follower.FollowerEffect.Subscribe;
import io.kq.broker.partition.core.follower.FollowerEffect.Unsubscribe;
import io.kq.broker.partition.follower.Follower;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.partition.isr.IsrProposals;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.metadata.decision.IsrProposal;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchBytes;
import io.kq.runtime.Bugs;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 1's replica, on a real disk, meets a planted bug. Node 2 has the other replica. */
class StoppedReplicaIT implements LeaderLinks {

    private static final List<Integer> BOTH = List.of(1, 2);

    private record Subscription(Follower follower, Subscribe request) {
        void push(long highWatermark, BatchBytes... batches) {
            follower.pushed(
                    request.generation(),
                    request.leaderEpoch(),
                    highWatermark,
                    0,
                    List.of(batches));
        }
    }

    @TempDir Path root;

    private final Bugs.Watch bugs = new Bugs.Watch();
    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final List<Throwable> halts = new CopyOnWriteArrayList<>();
    private final List<IsrProposal> proposed = new CopyOnWriteArrayList<>();
    private final Queue<Subscription> subscriptions = new ConcurrentLinkedQueue<>();
    private final List<Acknowledge> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> responses = new CopyOnWriteArrayList<>();
    private long brokerEpoch;
    private LogStore store;
    private PartitionRegistry registry;

    @Override
    public void subscribe(Follower follower, Subscribe request) {
        subscriptions.add(new Subscription(follower, request));
    }

    @Override
    public void unsubscribe(Follower follower, Unsubscribe over) {}

    @Override
    public void acknowledge(Follower follower, Acknowledge progress) {
        acknowledged.add(progress);
    }

    @BeforeEach
    void start() {
        FaultHandler handler = (where, cause) -> halts.add(cause);
        store =
                LogStore.open(
                        List.of(root),
                        Map.of(),
                        LogStoreConfig.defaults(),
                        Clock.system(),
                        handler);
        PartitionDependencies none = NoOtherNodes.outside();
        IsrProposals controller =
                (epoch, proposals) -> {
                    proposed.addAll(proposals);
                    return none.controller().propose(epoch, proposals);
                };
        PartitionDependencies outside =
                new PartitionDependencies(this, controller, none.core(), none.memories());
        registry =
                new PartitionRegistry(
                        store,
                        metadata,
                        1,
                        Clock.system(),
                        handler,
                        TopicSettings.BUILT_IN,
                        outside);
        registry.registered(++brokerEpoch);
        metadata.broker(1, 9092, brokerEpoch);
        metadata.broker(2, 9093, brokerEpoch);
    }

    @AfterEach
    void stop() {
        registry.close();
        store.close();
        assertThat(halts).isEmpty();
    }

    private TopicIdPartition ledBy(int leader) {
        TopicIdPartition id = new TopicIdPartition(metadata.topic("t", Map.of(), 2), 0);
        metadata.lead("t", 0, leader, BOTH, BOTH);
        return id;
    }

    private void await(ReplicaCondition condition, TopicIdPartition id) {
        eventually("the replica is " + condition, () -> registry.conditionOf(id) == condition);
    }

    private Subscription nextSubscription() {
        eventually("it subscribes", () -> !subscriptions.isEmpty());
        return subscriptions.remove();
    }

    private void append(PartitionLeader leader, int records) {
        Turn turn = new Turn(Clock.system());
        turn.begin();
        AckListener listener = new RecordingAckListener("append", responses);
        leader.append(
                List.of(
                        new PendingAppend(
                                Batches.opaque(records, 10), Acks.ALL, 1L << 40, listener)),
                turn);
        turn.end();
    }

    @Test
    void aLeaderWhoseLogEndFallsConfirmsNothingAndHandsOver() {
        TopicIdPartition id = ledBy(1);
        eventually("it leads", () -> registry.route("t", 0, null) instanceof PartitionLeader);
        PartitionLeader leader = registry.leaderOf(id);
        append(leader, 4);

        leader.log().truncateTo(0);
        append(leader, 1);

        assertThatThrownBy(() -> append(leader, 1)).hasMessageContaining("out of service");
        await(ReplicaCondition.STOPPED, id);
        assertThat(responses).containsOnly("append STORAGE_FAULT", "sent").hasSize(4);
        assertThatThrownBy(() -> registry.leaderOf(id)).hasMessageContaining("out of service");
        eventually("it hands over", () -> !proposed.isEmpty());
        assertThat(proposed.get(0).members())
                .containsExactly(new IsrProposal.Member(2, brokerEpoch));
        assertThat(bugs.count()).isOne();
    }

    @Test
    void aStoppedFollowerLeavesTheIsrAndKeepsItsFilesForARestart() {
        TopicIdPartition id = ledBy(2);
        Subscription leader = nextSubscription();
        leader.push(0, BatchBytes.of(Batches.sent(0, 1, 4)));
        PartitionLog log = registry.logOf(id).orElseThrow();

        log.breaker().trip(new IllegalStateException("planted"));
        leader.push(4, BatchBytes.of(Batches.sent(4, 1, 4)));

        await(ReplicaCondition.STOPPED, id);
        nextSubscription().push(4);
        assertThat(acknowledged)
                .allMatch(progress -> progress.endOffset() <= 4)
                .anyMatch(Acknowledge::failed);
        assertThat(bugs.count()).isOne();

        // Outside the ISR, a damaged replica would be deleted. The new topic shows that this was
        // applied.
        metadata.isr("t", 0, List.of(2));
        await(ReplicaCondition.OPEN, new TopicIdPartition(metadata.topic("other", Map.of(), 1), 0));
        stop();
        start();
        await(ReplicaCondition.OPEN, id);
        assertThat(store.wasCleanShutdown()).isFalse();
        assertThat(registry.logOf(id).orElseThrow().logEndOffset()).isEqualTo(4);
    }
}
