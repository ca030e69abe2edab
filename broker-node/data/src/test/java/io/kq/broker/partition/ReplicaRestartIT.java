package io.kq.broker.partition;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.NoOtherNodes;
import io.kq.broker.partition.files.ReplicationCheckpoint;
import io.kq.broker.partition.isr.IsrProposals;
import io.kq.log.LogStore;
import io.kq.log.LogStoreConfig;
import io.kq.log.PartitionLog;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.decision.IsrProposal.Member;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.history.HistoryMark;
import io.kq.runtime.Clock;
import io.kq.runtime.FaultHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replicas of node 1, on real directories, across restarts. No controller answers. */
class ReplicaRestartIT {

    private static final List<Integer> BOTH = List.of(1, 2);

    @TempDir Path root;

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final List<IsrProposal> proposed = new CopyOnWriteArrayList<>();
    private long brokerEpoch;
    private LogStore store;
    private PartitionRegistry registry;

    @BeforeEach
    void start() {
        start(Map.of());
    }

    private void start(Map<Path, String> offline) {
        FaultHandler handler = (where, cause) -> faults.add(cause);
        List<Path> directories = List.of(root.resolve("a"), root.resolve("b"));
        store =
                LogStore.open(
                        directories, offline, LogStoreConfig.defaults(), Clock.system(), handler);
        PartitionDependencies none = NoOtherNodes.outside();
        IsrProposals controller =
                (epoch, proposals) -> {
                    proposed.addAll(proposals);
                    return none.controller().propose(epoch, proposals);
                };
        PartitionDependencies outside =
                new PartitionDependencies(
                        none.leaders(),
                        controller,
                        none.core(),
                        new ReplicationCheckpoint(root.resolve("a"), "c"));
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
    }

    @AfterEach
    void stop() {
        registry.close();
        store.close();
        assertThat(faults).isEmpty();
    }

    private void startWithoutTheSecondDirectory() {
        start(Map.of(root.resolve("b"), "it failed"));
    }

    /** Node 2 leads it, and node 1 is a replica outside the ISR. */
    private TopicIdPartition followed(String topic) {
        TopicIdPartition id = new TopicIdPartition(metadata.topic(topic, Map.of(), 2), 0);
        metadata.lead(topic, 0, 2, BOTH);
        return id;
    }

    private TopicIdPartition await(ReplicaCondition condition, TopicIdPartition id) {
        eventually(id + " is " + condition, () -> registry.conditionOf(id) == condition);
        return id;
    }

    @Test
    void aTopicCreatedWhileTheNodeWasDownGoesToTheWorkingDirectory() {
        await(ReplicaCondition.OPEN, followed("first"));
        await(ReplicaCondition.OPEN, followed("second"));
        TopicIdPartition away = store.partitionsIn(root.resolve("b")).iterator().next();
        stop();
        TopicIdPartition created = followed("created");

        startWithoutTheSecondDirectory();

        await(ReplicaCondition.OPEN, created);
        await(ReplicaCondition.FAILED, away);
        assertThat(store.partitions()).doesNotContain(away);
    }

    @Test
    void soDoesTheFirstReplicatedTopicOfTheNode() {
        await(ReplicaCondition.OPEN, new TopicIdPartition(metadata.topic("own", Map.of(), 1), 0));
        stop();
        TopicIdPartition created = followed("created");

        startWithoutTheSecondDirectory();

        await(ReplicaCondition.OPEN, created);
    }

    @Test
    void aReplicaIsInTheReplicationCheckpointBeforeItsLogExists() {
        ReplicationCheckpoint checkpoint = new ReplicationCheckpoint(root.resolve("a"), "c");
        for (String topic : List.of("first", "second", "third")) {
            TopicIdPartition id = followed(topic);

            eventually("its log exists", () -> store.partitions().contains(id));

            assertThat(checkpoint.read().orElse(Map.of())).containsKey(id);
        }
    }

    @Test
    void aReplicaThatMayLeadIsNotCreatedEmpty() {
        await(ReplicaCondition.OPEN, followed("first"));
        stop();
        TopicIdPartition member = followed("member");
        metadata.isr("member", 0, BOTH);

        startWithoutTheSecondDirectory();

        await(ReplicaCondition.FAILED, member);
    }

    @Test
    void withoutTheReplicationCheckpointEveryReplicaMayBeOffline() throws IOException {
        await(ReplicaCondition.OPEN, followed("first"));
        stop();
        Files.deleteIfExists(root.resolve("a/replication-checkpoint"));
        TopicIdPartition unknown = followed("unknown");

        startWithoutTheSecondDirectory();

        await(ReplicaCondition.FAILED, unknown);
    }

    @Test
    void aLeaderThatMissedAnEpochSavesItsMarkAndAsksUntilItsLateCommitIsRecorded() {
        TopicIdPartition id = await(ReplicaCondition.OPEN, followed("t"));
        PartitionLog log = registry.logOf(id).orElseThrow();
        metadata.lead("t", 0, PartitionImage.NO_LEADER, BOTH);
        log.append(Batches.opaque(4, 10), 1, Clock.system().epochMillis());

        metadata.lead("t", 0, 1, BOTH);

        eventually("it has asked again", () -> proposed.size() >= 2);
        assertThat(proposed)
                .containsOnly(
                        new IsrProposal(
                                id.topicId(), 0, 3, 3, List.of(new Member(1, brokerEpoch)), true));
        assertThat(log.history().mark()).isEqualTo(HistoryMark.reaching(3));
        assertThatThrownBy(() -> registry.leaderOf(id))
                .hasMessageContaining("is becoming the leader");

        metadata.commitLate("t", 0);

        eventually("it leads", () -> registry.route("t", 0, null) instanceof PartitionLeader);
    }
}
