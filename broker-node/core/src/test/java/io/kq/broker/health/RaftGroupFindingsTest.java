package io.kq.broker.health;

import static io.kq.broker.health.FindingKind.BROKER_DOWN;
import static io.kq.broker.health.FindingKind.EVEN_VOTERS;
import static io.kq.broker.health.FindingKind.NODE_ISOLATED;
import static io.kq.broker.health.FindingKind.NO_CONTROLLER;
import static io.kq.broker.health.FindingKind.SHARD_NO_LEADER;
import static io.kq.broker.health.FindingKind.SHARD_NO_MAJORITY;
import static io.kq.broker.health.FindingKind.SHARD_VOTERS_DIFFER;
import static io.kq.broker.health.FindingKind.SHARD_VOTER_DOWN;
import static io.kq.broker.health.FindingKind.SINGLE_VOTER;
import static io.kq.broker.health.FindingKind.VOTER_DOWN;
import static io.kq.broker.health.FindingKind.VOTER_LAGGING;
import static io.kq.broker.health.SampleCluster.ALL;
import static io.kq.broker.health.SampleCluster.successor;
import static io.kq.broker.health.SampleCluster.voter;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.health.NodeReport.Details;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The metadata quorum and the coordination shards. */
class RaftGroupFindingsTest {

    private final SampleCluster cluster = new SampleCluster();

    private List<List<Integer>> requiredNodes() {
        return cluster.askedAt(0).raftGroups().stream()
                .map(RaftGroupHealth::requiredNodes)
                .toList();
    }

    @Test
    void aHealthyClusterHasNoFindingsFromAnyNodeAndAnyNodeMayStop() {
        cluster.broker(3);
        for (int node = 0; node < 4; node++) {
            assertThat(cluster.askedAt(node).findings()).isEmpty();
            assertThat(cluster.localTo(node).findings()).isEmpty();
            assertThat(cluster.askedAt(node).stale()).isFalse();
        }
        assertThat(requiredNodes()).containsExactly(List.of(), List.of(), List.of());
    }

    @Test
    void twoDisksReplacedBeforeTheShardsFollowedLeaveThemWithoutAMajority() {
        cluster.metadataVoters(List.of(voter(0), successor(1), successor(2)));
        cluster.leader(0, -1).leader(1, -1);

        assertThat(cluster.kinds()).containsExactly(SHARD_NO_MAJORITY);
        Finding finding = cluster.finding(SHARD_NO_MAJORITY);
        assertThat(finding.problem())
                .isEqualTo("Coordination shards 0, 1 have no majority: 1 of 3 voters up.");
        assertThat(finding.nextSteps().get(0))
                .startsWith("start nodes 1, 2 with the previous disk");
        assertThat(cluster.askedAt(1).findings()).containsExactly(finding);
        assertThat(cluster.localTo(0).findings()).containsExactly(finding);
        assertThat(cluster.askedAt(0).stale()).as("the metadata quorum is fine").isFalse();
    }

    @Test
    void shardsThatNoVoterRunsHaveNoLeader() {
        cluster.metadataVoters(List.of(successor(0), successor(1), successor(2)));
        assertThat(cluster.kinds()).containsExactly(SHARD_NO_LEADER);
    }

    @Test
    void shardsThatHaveNotStartedAfterBootstrapAreWaitedFor() {
        cluster.justBootstrapped();

        assertThat(cluster.kinds()).containsExactly(SHARD_NO_LEADER);
        assertThat(cluster.askedAt(0).mayBeSettling()).isTrue();
    }

    @Test
    void noVoterMayStopUntilTheShardsHaveFollowedAVoterChange() {
        cluster.metadataVoters(List.of(voter(0), voter(1), successor(2)));

        assertThat(cluster.kinds()).containsExactly(SHARD_VOTERS_DIFFER);
        assertThat(cluster.finding(SHARD_VOTERS_DIFFER).impact()).contains("for node 2");
        assertThat(requiredNodes()).containsExactly(List.of(), ALL, ALL);
    }

    @Test
    void addedAndRemovedVotersDifferToo() {
        cluster.broker(3).metadataVoters(List.of(voter(0), voter(1), voter(2), voter(3)));
        assertThat(cluster.finding(SHARD_VOTERS_DIFFER).impact()).contains("for node 3");
        cluster.metadataVoters(List.of(voter(0), voter(1)));
        assertThat(cluster.finding(SHARD_VOTERS_DIFFER).impact()).contains("for node 2");
    }

    @Test
    void aShardWithoutALeaderIsCriticalAlthoughAllVotersAreUp() {
        cluster.leader(1, -1);

        assertThat(cluster.kinds()).containsExactly(SHARD_NO_LEADER);
        assertThat(cluster.finding(SHARD_NO_LEADER).problem())
                .isEqualTo("Coordination shard 1 has no leader.");
        assertThat(cluster.localTo(2).problems()).hasSize(1);
        assertThat(requiredNodes()).containsExactly(List.of(), List.of(), ALL);
    }

    @Test
    void aVoterThatOnlyAShardMissesMakesTheOthersRequired() {
        cluster.unheard(1, 2);

        assertThat(cluster.finding(SHARD_VOTER_DOWN).problem())
                .isEqualTo("Coordination shard 1 has a voter down: node 2.");
        assertThat(requiredNodes()).containsExactly(List.of(), List.of(), List.of(0, 1));
    }

    @Test
    void aDeadNodeIsNotReportedAgainForEveryShard() {
        cluster.down(2);

        assertThat(cluster.kinds()).containsExactly(BROKER_DOWN, VOTER_DOWN);
        assertThat(cluster.finding(VOTER_DOWN).impact()).startsWith("If one more voter stops");
        assertThat(requiredNodes()).containsOnly(List.of(0, 1));
    }

    @Test
    void aNodeWithAnEmptyDiskIsADownVoterEvenIfAFollowerIsAsked() {
        cluster.details(2, own -> new Details(0, List.of(), Map.of(), 0, List.of()));

        assertThat(cluster.askedAt(1).findings())
                .extracting(Finding::kind)
                .containsExactly(VOTER_DOWN);
        assertThat(cluster.finding(VOTER_DOWN).nextSteps().get(0))
                .startsWith("kq cluster replace-voter 2");
    }

    @Test
    void aLeaderWithoutAMajorityIsNoLeaderEvenBeforeItStepsDown() {
        cluster.down(1).unresponsive(2);

        assertThat(cluster.finding(NO_CONTROLLER).problem())
                .isEqualTo(
                        "There is no metadata leader: 1 of 3 voters answers, and a majority is 2.");
        assertThat(cluster.finding(NO_CONTROLLER).nextSteps())
                .contains("start nodes 1, 2 (1 more needed)");
        assertThat(cluster.kinds()).contains(SHARD_NO_MAJORITY);
        assertThat(cluster.askedAt(0).stale()).isTrue();
    }

    @Test
    void aNodeThatIsNoVoterDoesNotBelieveInADeadController() {
        cluster.broker(3).unresponsive(0).unresponsive(1).unresponsive(2);

        assertThat(cluster.askedAt(3).findings().get(0).kind()).isEqualTo(NO_CONTROLLER);
        assertThat(cluster.askedAt(3).stale()).isTrue();
    }

    @Test
    void anElectionIsToldFromALostMajority() {
        cluster.leader(RaftView.METADATA, -1);
        assertThat(cluster.finding(NO_CONTROLLER).nextSteps().get(0)).startsWith("check again");
    }

    @Test
    void aNodeThatIsCutOffIsToldFromAClusterWithoutAController() {
        cluster.details(1, own -> new Details(-1, own.raftGroups(), Map.of(), 0, List.of()));

        assertThat(cluster.kinds()).containsExactly(NODE_ISOLATED);
        assertThat(cluster.askedAt(0).stale()).isFalse();
        assertThat(cluster.askedAt(1).stale()).isTrue();
    }

    @Test
    void laggingVotersAndPoorVoterCountsAreReported() {
        assertThat(cluster.lag(5_000).kinds()).containsExactly(VOTER_LAGGING, VOTER_LAGGING);

        cluster.voters(List.of(voter(0), voter(1)));
        assertThat(cluster.kinds()).containsExactly(EVEN_VOTERS);
        assertThat(cluster.askedAt(0).problems()).isEmpty();

        cluster.voters(List.of(voter(0)));
        assertThat(cluster.finding(SINGLE_VOTER).nextSteps())
                .containsExactly("kq cluster add-voter 1", "kq cluster add-voter 2");
    }

    @Test
    void nodesOfAnOlderVersionAreNoFault() {
        cluster.older(0).older(1);
        assertThat(cluster.askedAt(2).findings()).as("an old node leads").isEmpty();

        cluster.older(2).broker(3);
        assertThat(cluster.askedAt(3).findings()).as("all voters are old").isEmpty();
        assertThat(cluster.askedAt(3).raftGroups()).as("nothing is known of shards").hasSize(1);
    }

    @Test
    void oneNewVoterIsEnoughToSeeALeaderlessShard() {
        cluster.older(1).older(2).leader(0, -1);
        assertThat(cluster.kinds()).containsExactly(SHARD_NO_LEADER);
    }

    @Test
    void onlyFindingsThatRoutinelyLastAMomentAreWaitedFor() {
        assertThat(cluster.askedAt(0).mayBeSettling()).isFalse();
        assertThat(cluster.leader(0, -1).askedAt(0).mayBeSettling()).isTrue();
        assertThat(cluster.down(2).askedAt(0).mayBeSettling()).isFalse();
    }
}
