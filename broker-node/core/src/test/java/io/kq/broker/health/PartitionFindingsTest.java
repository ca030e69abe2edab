package io.kq.broker.health;

import static io.kq.broker.health.FindingKind.BROKER_UNRESPONSIVE;
import static io.kq.broker.health.FindingKind.MIN_ISR_TOO_HIGH;
import static io.kq.broker.health.FindingKind.PARTITION_OFFLINE;
import static io.kq.broker.health.FindingKind.PARTITION_UNDECIDED;
import static io.kq.broker.health.FindingKind.REPLICA_HALTED;
import static io.kq.broker.health.FindingKind.SINGLE_REPLICA;
import static io.kq.broker.health.FindingKind.UNDER_MIN_ISR;
import static io.kq.broker.health.FindingKind.UNDER_REPLICATED;
import static io.kq.broker.health.FindingKind.VOTER_DOWN;
import static io.kq.broker.health.SampleCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.health.Assessment.PartitionCounts;
import io.kq.broker.health.NodeReport.Details;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.image.PartitionImage;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionFindingsTest {

    private static final String UNCLEAN_ELECTION =
            "kq leaders --elect --election-type unclean --topic orders --partition 0";

    private final SampleCluster cluster = new SampleCluster();

    private static void assertUncleanElectionIsTheLastResort(List<String> steps) {
        assertThat(steps).last().asString().startsWith(UNCLEAN_ELECTION + " (last resort");
    }

    @Test
    void replicasOutsideTheIsrAreStartedBeforeAnUncleanElection() {
        cluster.topic("orders", -1, List.of(2)).down(2).down(1);

        List<String> steps = cluster.finding(PARTITION_OFFLINE).nextSteps();
        assertThat(steps.get(0)).isEqualTo("start node 2");
        assertThat(steps.get(1)).startsWith("start node 1 too");
        assertUncleanElectionIsTheLastResort(steps);
    }

    @Test
    void anOfflinePartitionNamesTheNodesThatWouldBringItBack() {
        cluster.topic("orders", -1, List.of(2)).down(2);

        Finding finding = cluster.finding(PARTITION_OFFLINE);
        assertThat(finding.problem()).isEqualTo("1 partition is offline: orders-0.");
        assertThat(finding.nextSteps()).startsWith("start node 2");
        assertThat(cluster.askedAt(0).partitions()).isEqualTo(new PartitionCounts(1, 1, 1, 1));
    }

    @Test
    void aBrokerThatDoesNotAnswerLeadsNothing() {
        cluster.topic("orders", 1, ALL).unresponsive(1);
        assertThat(cluster.kinds())
                .containsExactly(PARTITION_OFFLINE, BROKER_UNRESPONSIVE, VOTER_DOWN);
        assertThat(cluster.finding(PARTITION_OFFLINE).nextSteps())
                .noneMatch(step -> step.contains("unclean"));
    }

    @Test
    void anUndecidedPartitionNamesTheMissingReplicasAndTheUncleanElection() {
        List<Integer> restored = List.of(0);
        cluster.topic(
                "orders",
                Map.of(),
                new PartitionImage(
                        ALL, restored, List.of(), -1, 2, 2, List.of(), List.of(), restored, 0, 0,
                        0));
        List<String> allUp = cluster.finding(PARTITION_UNDECIDED).nextSteps();
        assertThat(allUp.get(0)).startsWith("all replicas are up");
        assertThat(allUp.get(1)).contains("restore the newest copy");
        assertUncleanElectionIsTheLastResort(allUp);

        List<String> steps = cluster.down(2).finding(PARTITION_UNDECIDED).nextSteps();
        assertThat(steps.get(0)).startsWith("start node 2,");
        assertUncleanElectionIsTheLastResort(steps);
        assertThat(cluster.kinds()).doesNotContain(PARTITION_OFFLINE);
        assertThat(cluster.askedAt(0).partitions().offline()).isEqualTo(1);
    }

    private static PartitionImage afterAllWereKilled() {
        List<Integer> restarted = List.of(1);
        return new PartitionImage(
                ALL, restarted, List.of(), -1, 2, 2, List.of(), List.of(), restarted, 0, 0, 0);
    }

    @Test
    void nobodyIsExpectedToCatchUpWithoutALeader() {
        cluster.topic("orders", Map.of(), afterAllWereKilled()).down(2);

        assertThat(cluster.finding(UNDER_REPLICATED).nextSteps())
                .noneMatch(step -> step.contains("wait for"))
                .anyMatch(step -> step.startsWith("bring the offline partitions back first"));
    }

    @Test
    void nobodyIsExpectedToCatchUpOnAFailedDisk() {
        cluster.topic("orders", 0, List.of(0)).directory(2, DiskHealth.OFFLINE, 0, false);

        assertThat(cluster.finding(UNDER_REPLICATED).nextSteps())
                .anyMatch(step -> step.startsWith("wait for node 1 to"))
                .anyMatch(step -> step.startsWith("repair the storage of node 2"));
    }

    @Test
    void theUncleanElectionCoversAllAffectedPartitions() {
        cluster.topic("orders", Map.of(), afterAllWereKilled())
                .topic("payments", Map.of(), afterAllWereKilled())
                .down(2);

        assertThat(cluster.finding(PARTITION_UNDECIDED).nextSteps())
                .last()
                .asString()
                .startsWith("kq leaders --elect --election-type unclean --all-topic-partitions (");
    }

    @Test
    void aFollowerThatKeepsCommittedRecordsIsCriticalAndSaysHowToSaveThem() {
        List<TopicPartition> halted =
                List.of(new TopicPartition("orders", 0), new TopicPartition("deleted", 0));
        cluster.topic("orders", 0, List.of(0))
                .down(1)
                .details(2, own -> new Details(0, own.raftGroups(), Map.of(), 0, halted));

        Finding finding = cluster.finding(REPLICA_HALTED);
        assertThat(finding.problem())
                .isEqualTo("1 partition has stopped replicating on broker 2: orders-0.");
        assertThat(finding.nextSteps().get(0)).startsWith("copy these partitions' directories");
        assertThat(finding.nextSteps().get(1)).startsWith("start node 1");
        assertUncleanElectionIsTheLastResort(finding.nextSteps());
    }

    @Test
    void belowMinIsrAllWritesAreRejectedAndEachMissingNodeHasItsStep() {
        cluster.topic("orders", 0, List.of(0)).drained(1).down(2);

        Finding finding = cluster.finding(UNDER_MIN_ISR);
        assertThat(finding.impact()).startsWith("All writes are rejected");
        assertThat(finding.nextSteps())
                .startsWith("start node 2", "kq node undrain 1 (it is drained)");
    }

    @Test
    void aSlowReplicaIsOnlyAWarning() {
        cluster.topic("orders", 0, List.of(0, 1));

        assertThat(cluster.kinds()).containsExactly(UNDER_REPLICATED);
        assertThat(cluster.finding(UNDER_REPLICATED).nextSteps().get(0))
                .startsWith("wait for node 2");
    }

    @Test
    void replicasThatAreOnlyBeingAddedAreNotMissing() {
        cluster.topic(
                "orders",
                Map.of(),
                new PartitionImage(
                        ALL,
                        List.of(0, 1),
                        List.of(),
                        0,
                        1,
                        1,
                        List.of(2),
                        List.of(),
                        List.of(),
                        0,
                        0,
                        0));
        assertThat(cluster.kinds()).isEmpty();
    }

    @Test
    void aSettingThatCannotBeMetIsNamedAsTheCause() {
        cluster.topic(
                "orders",
                Map.of("min.insync.replicas", "9"),
                new PartitionImage(ALL, ALL, List.of(), 0, 1, 1));

        assertThat(cluster.kinds()).containsExactly(MIN_ISR_TOO_HIGH);
        assertThat(cluster.finding(MIN_ISR_TOO_HIGH).nextSteps())
                .containsExactly(
                        "kq configs --alter --topic orders --delete-config min.insync.replicas");
    }

    @Test
    void aTopicWithOneReplicaIsOnlyANote() {
        cluster.topic(
                "alone", Map.of(), new PartitionImage(List.of(0), List.of(0), List.of(), 0, 1, 1));

        assertThat(cluster.finding(SINGLE_REPLICA).problem())
                .isEqualTo("1 topic has one replica: alone.");
        assertThat(cluster.askedAt(0).problems()).isEmpty();
    }

    @Test
    void topicsThatTheCallerMayNotSeeAreCountedButNeverNamed() {
        cluster.topic("orders", -1, List.of(2))
                .topic("hidden-1", -1, List.of(2))
                .topic(
                        "hidden-2",
                        Map.of(),
                        new PartitionImage(List.of(0), List.of(0), List.of(), 0, 1, 1))
                .visible("orders"::equals);

        assertThat(cluster.finding(PARTITION_OFFLINE).problem())
                .isEqualTo("2 partitions are offline: orders-0 and 1 more.");
        assertThat(cluster.askedAt(0).findings().toString()).doesNotContain("hidden");
    }

    @Test
    void aPinnedPartitionOnABrokerThatIsDownIsNamedBecauseNothingRepairsIt() {
        cluster.topic("free", 0, List.of(0, 1)).topic("orders", 0, List.of(0, 1)).pinned("orders");
        assertThat(cluster.finding(UNDER_REPLICATED).nextSteps())
                .noneMatch(step -> step.contains("pinned"));

        cluster.down(2);

        assertThat(cluster.finding(UNDER_REPLICATED).nextSteps())
                .contains(
                        "if node 2 will not return: kq cluster balance --unpin orders, or kq"
                            + " reassign (1 partition is pinned, so the balancer does not repair"
                            + " it: orders-0)");
    }
}
