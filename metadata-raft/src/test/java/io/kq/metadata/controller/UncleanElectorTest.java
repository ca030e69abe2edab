package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.decision.ReplicaReport;
import io.kq.metadata.decision.ReplicaReport.Knowledge;
import io.kq.metadata.image.PartitionImage;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controller and {@code unclean.leader.election.enable}, in virtual time. */
class UncleanElectorTest {

    private static final String KEY = "unclean.leader.election.enable";
    private static final int ALL_BROKERS = -1;
    private static final int SMALL_BATCH = 3;

    /** The delay is the default session timeout, and the controller checks once a second. */
    private static final int LONGER_THAN_THE_DELAY = 5;

    /** The report of each broker that responds. */
    private final Map<Integer, ReplicaReport> logs = new TreeMap<>();

    private SimulatedQuorum quorum;
    private SimulatedBrokers brokers;

    @BeforeEach
    void startEnabled() {
        startCluster(true, SMALL_BATCH);
    }

    private void startCluster(boolean staticDefault, int partitionsPerBatchMax) {
        ControllerConfig config =
                ControllerConfig.DEFAULT.withUncleanElectionDefault(staticDefault);
        quorum = new SimulatedQuorum(2, config, RandomSource.seeded(3), partitionsPerBatchMax);
        brokers = new SimulatedBrokers(quorum);
        quorum.elect(0, false);
        quorum.settle();
        quorum.replicaProbe =
                (broker, replicas) ->
                        CompletableFuture.completedFuture(
                                Collections.nCopies(
                                        replicas.size(),
                                        Optional.ofNullable(logs.get(broker.id()))));
        for (int id = 1; id <= 4; id++) {
            brokers.up(id);
        }
    }

    /** Leaves 1 in the ISR and 2 in the ELR. Broker 3 has the longer log of the other two. */
    private void crashAllReplicas(int partitions) {
        brokers.create("t", partitions, 1, 2, 4, 3);
        List.of(4, 3, 2, 1).forEach(brokers::crash);
        logs.put(3, log(77));
        logs.put(4, log(50));
    }

    private static ReplicaReport log(long endOffset) {
        return new ReplicaReport(true, 0, endOffset, 0, List.of(), Knowledge.NONE);
    }

    private void passSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            quorum.advance(Duration.ofSeconds(1));
            for (int id = 1; id <= 4; id++) {
                if (brokers.image().isUp(id)) {
                    brokers.heartbeat(id, false);
                }
            }
        }
    }

    private PartitionImage partition() {
        return brokers.partitions("t").get(0);
    }

    private static Map<String, Optional<String>> change(String value) {
        return Map.of(KEY, Optional.of(value).filter(text -> !text.isEmpty()));
    }

    @ParameterizedTest
    @CsvSource({
        "false, '', '', false",
        "false, '', true, true",
        "false, true, '', true",
        "false, true, false, false",
        "true, '', '', true",
        "true, '', false, false",
        "true, false, '', false",
        "true, false, true, true",
    })
    void topicOverridesClusterOverridesNode(
            boolean node, String cluster, String topic, boolean elects) {
        startCluster(node, SMALL_BATCH);
        crashAllReplicas(1);
        brokers.restart(3, true);
        brokers.call(new AlterBrokerConfigs(ALL_BROKERS, change(cluster), false));
        brokers.call(new AlterTopicConfigs("t", change(topic), false));

        passSeconds(LONGER_THAN_THE_DELAY);

        assertThat(partition().hasLeader()).isEqualTo(elects);
    }

    @Test
    void electsMorePartitionsThanOneStepOfTheScanVisits() {
        startCluster(true, 8_000);
        crashAllReplicas(DisplacedScan.VISITS_PER_STEP_MAX + 500);
        brokers.restart(3, true);

        passSeconds(4 * LONGER_THAN_THE_DELAY);

        assertThat(brokers.partitions("t")).allMatch(partition -> partition.leader() == 3);
    }

    @Test
    void electsTheLargestLogOnceEveryLiveReplicaHasReported() {
        crashAllReplicas(1);
        logs.remove(3);
        brokers.restart(4, true);
        brokers.restart(3, true);
        passSeconds(LONGER_THAN_THE_DELAY);
        assertThat(partition().hasLeader()).isFalse();

        logs.put(3, log(77));
        passSeconds(LONGER_THAN_THE_DELAY);

        assertThat(partition().leader()).isEqualTo(3);
        assertThat(partition().isr()).containsExactly(3);
        assertThat(partition().elr()).isEmpty();
        assertThat(partition().uncleanElectionEpoch()).isEqualTo(partition().leaderEpoch());
    }

    @Test
    void eligibleReplicaThatStartsAMomentLaterIsElectedCleanly() {
        crashAllReplicas(1);
        passSeconds(LONGER_THAN_THE_DELAY);
        brokers.restart(3, true);
        passSeconds(2);
        brokers.restart(2, true);

        passSeconds(LONGER_THAN_THE_DELAY);

        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().uncleanElectionEpoch()).isZero();
    }

    @Test
    void nextOutageGetsTheWholeDelay() {
        crashAllReplicas(1);
        brokers.restart(3, true);
        passSeconds(2);
        brokers.restart(2, true);
        brokers.crash(2);

        passSeconds(2);
        assertThat(partition().hasLeader()).isFalse();
        passSeconds(LONGER_THAN_THE_DELAY);
        assertThat(partition().leader()).isEqualTo(3);
    }

    @Test
    void doesNotWaitForDeadReplicasAfterACrashOfAll() {
        crashAllReplicas(1);
        logs.put(1, log(100));
        logs.put(2, log(90));
        brokers.restart(1, false);
        brokers.restart(2, false);

        passSeconds(LONGER_THAN_THE_DELAY);

        assertThat(partition().leader()).isEqualTo(1);
        assertThat(partition().uncleanElectionEpoch()).isEqualTo(partition().leaderEpoch());
    }

    @Test
    void electsMorePartitionsThanOneSurveyHolds() {
        crashAllReplicas(1_001);
        brokers.restart(3, true);

        passSeconds(LONGER_THAN_THE_DELAY + 1);

        assertThat(brokers.partitions("t")).allMatch(partition -> partition.leader() == 3);
    }
}
