package io.kq.metadata.controller;

import static io.kq.metadata.controller.BalancedCluster.CONFIG;
import static io.kq.metadata.controller.BalancedCluster.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.metadata.decision.BalanceOperation;
import io.kq.metadata.decision.BrokerCapacity;
import io.kq.metadata.decision.MetadataOperation.AddPartitions;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas;
import io.kq.metadata.decision.MetadataOperation.AlterReplicas.Reassignment;
import io.kq.metadata.decision.MetadataOperation.CreateTopic;
import io.kq.metadata.decision.MetadataOperation.DeleteTopic;
import io.kq.metadata.decision.MetadataOperation.ResumeBroker;
import io.kq.metadata.decision.PartitionLimits;
import io.kq.metadata.decision.TopicDecisions;
import io.kq.metadata.decision.TopicDefaults;
import io.kq.metadata.decision.Turn;
import io.kq.metadata.decision.ValidatedTopics;
import io.kq.metadata.image.BalancerImage;
import io.kq.metadata.image.Images;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceCommand.Action;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.State;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When the balancer acts and when it does not, against a real controller. */
class BalancerTest {

    private static final Duration LONG = Duration.ofSeconds(150);

    private static BalancedCluster cluster(int brokers, boolean automatic) {
        BalancedCluster cluster = new BalancedCluster(1, automatic);
        IntStream.range(0, brokers).forEach(id -> cluster.add(id, ""));
        cluster.create("t", 12, 3, () -> 500 * MIB);
        return cluster;
    }

    /** Three brokers that are sending their first moves, which make no progress, to a fourth. */
    private static BalancedCluster midRun() {
        BalancedCluster cluster = cluster(3, true);
        cluster.stalled = true;
        cluster.add(3, "");
        cluster.until("moves start", () -> !cluster.run().moves().isEmpty());
        return cluster;
    }

    private static int control(BalancedCluster cluster, BalanceCommand command) {
        return cluster.brokers.call(new BalanceOperation.Control(command));
    }

    @Test
    void aBalancedClusterIsNeverAskedForPartitionSizes() {
        BalancedCluster cluster = cluster(4, true);
        cluster.advance(LONG);
        assertThat(cluster.sizeSurveys).isZero();
        assertThat(cluster.run()).isEqualTo(BalancerRun.NONE);
    }

    @Test
    void anImbalanceThatNoMoveReducesIsPlannedForOnce() {
        BalancedCluster cluster = cluster(3, true);
        control(cluster, BalanceCommand.pin("t"));
        cluster.add(3, "");
        cluster.advance(LONG.multipliedBy(2));
        assertThat(cluster.sizeSurveys).isEqualTo(4);
    }

    @Test
    void withoutAutomaticBalancingOnlyARequestedRunMoves() {
        BalancedCluster cluster = cluster(3, false);
        cluster.add(3, "");
        cluster.advance(LONG);
        BalanceStatus status = cluster.status();
        assertThat(status.summary()).isEqualTo("The cluster is unbalanced.");
        assertThat(status.progress().remainingBytes()).isEqualTo(9 * 500 * MIB);
        assertThat(cluster.startedMoves()).isZero();

        cluster.add(4, "");
        cluster.command(Action.RUN);
        cluster.advance(Duration.ofSeconds(3));
        assertThat(cluster.startedMoves()).as("it does not wait for the settle time").isPositive();
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(7, 8);
        assertThat(cluster.image().balancer().isEnabled()).isFalse();
    }

    @Test
    void aRunThatIsRequestedAgainAtEveryStepStillMovesReplicas() {
        BalancedCluster cluster = cluster(3, false);
        cluster.add(3, "");

        cluster.until(
                "the cluster is even",
                () -> {
                    cluster.command(Action.RUN);
                    return cluster.replicaCounts().equals(List.of(9, 9, 9, 9));
                });

        cluster.balance();
        assertThat(cluster.copiedBytes).isEqualTo(9 * 500 * MIB);
    }

    @Test
    void aRollingRestartHoldsAllMovesBack() {
        BalancedCluster cluster = cluster(3, true);
        cluster.add(3, "");
        for (int id = 0; id < 4; id++) {
            cluster.advance(CONFIG.settleTime().minusSeconds(1));
            cluster.brokers.crash(id);
            cluster.advance(CONFIG.downTimeout().minusSeconds(2));
            assertThat(cluster.status().summary()).isEqualTo("Waiting: broker " + id + " is down.");
            cluster.start(id);
        }
        assertThat(cluster.startedMoves()).isZero();
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(9);
    }

    @Test
    void aBrokerThatStaysDownIsReplacedAndRefilledWhenItReturns() {
        BalancedCluster cluster = cluster(4, true);
        cluster.brokers.crash(1);
        cluster.advance(CONFIG.downTimeout());
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsExactly(12, 0, 12, 12);
        assertThat(cluster.copiedBytes).isEqualTo(9 * 500 * MIB);

        cluster.start(1);
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(9);
    }

    @Test
    void aControllerThatOutlivedAllBrokersGivesThemTimeToReturn() {
        BalancedCluster cluster = cluster(5, true);
        List.of(4, 3, 2, 1, 0).forEach(cluster.brokers::crash);
        cluster.advance(LONG);
        List.of(0, 1, 2, 3).forEach(cluster::start);
        cluster.advance(CONFIG.settleTime().minusSeconds(2));
        assertThat(cluster.status().summary()).isEqualTo("Waiting: broker 4 is down.");
        assertThat(cluster.startedMoves()).isZero();
        cluster.balance();
        assertThat(cluster.replicaCounts().get(4)).isZero();
    }

    @Test
    void aNewControllerGivesBrokersTimeToReturnFromAnOutage() {
        BalancedCluster cluster = cluster(4, true);
        cluster.brokers.crash(1);
        cluster.quorum.clock.advance(Duration.ofHours(1));
        cluster.failOver(1, false);
        cluster.advance(CONFIG.settleTime().minusSeconds(1));
        assertThat(cluster.startedMoves()).isZero();
        cluster.balance();
        assertThat(cluster.replicaCounts().get(1)).isZero();
    }

    @Test
    void pauseLetsMovesFinishAndSurvivesAFailover() {
        BalancedCluster cluster = midRun();
        cluster.command(Action.PAUSE);
        cluster.failOver(1, false);
        cluster.stalled = false;
        cluster.advance(LONG);
        assertThat(cluster.status().state()).isEqualTo(State.PAUSED);
        assertThat(cluster.replicaCounts().get(3)).isEqualTo(CONFIG.movesPerBrokerMax());
        assertThat(cluster.run().moves()).isEmpty();

        cluster.command(Action.RESUME);
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(9);
    }

    @Test
    void cancelRestoresTheReplicasAndDoesNotStartAgain() {
        BalancedCluster cluster = midRun();
        List<PartitionMove> moves = cluster.run().moves();
        assertThat(cluster.command(Action.CANCEL)).isEqualTo(moves.size());
        cluster.advance(LONG);
        assertThat(moves)
                .allSatisfy(move ->
                        assertThat(
                                        cluster.image()
                                                .partition(move.partition())
                                                .orElseThrow()
                                                .replicas())
                                .isEqualTo(move.before()));
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
    }

    @Test
    void aMoveIsRevertedWhenItsTargetFillsUp() {
        BalancedCluster cluster = midRun();
        cluster.otherBytes.put(3, cluster.capacity(3) * 95 / 100);
        cluster.advance(LONG);
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);
        assertThat(cluster.status().notes())
                .containsExactly(
                        "At balancer.disk.max.percent or max.broker.partitions: broker 3.");
    }

    @Test
    void aMoveThatWaitsForALostReplicaIsRedirected() {
        BalancedCluster cluster = midRun();
        PartitionMove move = cluster.run().moves().get(0);
        int staying = move.after().stream().filter(id -> id != 3).findFirst().orElseThrow();
        cluster.brokers.crash(staying);
        cluster.stalled = false;
        cluster.advance(CONFIG.downTimeout());
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsExactlyInAnyOrder(12, 12, 12, 0);
        assertThat(cluster.replicaCounts().get(staying)).isZero();
    }

    @Test
    void onlyExplicitAssignmentsPinAndUnpinningReleasesThem() {
        BalancedCluster cluster = cluster(3, true);
        cluster.brokers.create("explicit", 2, 0, 1, 2);
        cluster.brokers.call(new AddPartitions("explicit", 3, List.of(), false));
        cluster.brokers.call(new AddPartitions("explicit", 4, List.of(List.of(2, 1, 0)), false));
        for (int partition = 0; partition < 2; partition++) {
            Reassignment reorder =
                    new Reassignment(
                            new TopicPartition("t", partition), Optional.of(List.of(2, 1, 0)));
            cluster.brokers.call(new AlterReplicas(List.of(reorder), false, partition == 0));
        }
        assertThat(pinned(cluster, "explicit")).containsExactly(0, 1, 3);
        assertThat(pinned(cluster, "t")).containsExactly(1);

        assertThat(control(cluster, BalanceCommand.unpin("explicit"))).isEqualTo(3);
        cluster.brokers.call(new DeleteTopic("t", false));
        assertThat(cluster.image().balancer().pinned()).isEqualTo(BalancerImage.EMPTY.pinned());
    }

    private static List<Integer> pinned(BalancedCluster cluster, String topic) {
        UUID id = cluster.image().topic(topic).orElseThrow().id();
        return IntStream.range(0, 20)
                .filter(cluster.image().balancer().pinned().of(id))
                .boxed()
                .toList();
    }

    @Test
    void anExcludedBrokerGetsNothingUntilItIsResumed() {
        BalancedCluster cluster = midRun();
        control(cluster, BalanceCommand.exclude(List.of(3)));
        cluster.advance(LONG);
        assertThat(cluster.replicaCounts()).containsExactly(12, 12, 12, 0);

        cluster.stalled = false;
        cluster.brokers.call(new ResumeBroker(3));
        cluster.balance();
        assertThat(cluster.replicaCounts()).containsOnly(9);
    }

    @Test
    void anUpgradedClusterWritesNoBalancerRecordAndStartsWithItOff() {
        MetadataImage old =
                Images.with(
                        Images.withBrokers(0),
                        new FeatureLevelChanged(
                                FeatureLevel.METADATA, FeatureLevel.METADATA_SCHEMAS));
        Turn turn = new Turn(1, 1, RandomSource.seeded(1));
        CreateTopic explicit =
                new CreateTopic("t", 0, 0, List.of(List.of(0)), Map.of(), false, false);
        TopicDecisions topics =
                new TopicDecisions(
                        new TopicDefaults(1, 1), new PartitionLimits(BrokerCapacity.UNLIMITED));
        assertThat(topics.create(explicit, new ValidatedTopics(), old, turn).records())
                .singleElement()
                .isInstanceOf(TopicCreated.class);
        assertThatThrownBy(() ->
                        new BalanceOperation.Control(BalanceCommand.of(Action.RUN))
                                .decide(old, turn))
                .hasMessageContaining("needs metadata.version 6");

        MetadataImage upgraded =
                Images.with(
                        old,
                        new FeatureLevelChanged(
                                FeatureLevel.METADATA, FeatureLevel.METADATA_SCALE));
        assertThat(upgraded.balancer().isEnabled()).isFalse();
    }
}
