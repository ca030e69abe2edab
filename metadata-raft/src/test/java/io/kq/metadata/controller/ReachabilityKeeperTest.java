package io.kq.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions last 3 s. Node 0 is the controller, and the first nodes are the voters. */
class ReachabilityKeeperTest {

    private ProbedCluster cluster = new ProbedCluster(3, 3);

    private void blockInbound(int node) {
        cluster.blocked = (from, to) -> to == node;
    }

    private void heal() {
        cluster.blocked = (from, to) -> false;
        cluster.withoutMetadata.clear();
    }

    private void assertNoFindings() {
        assertThat(cluster.unreachable).isEmpty();
        assertThat(cluster.nodeIds()).noneMatch(cluster::defersIsrProposalOf);
    }

    @Test
    void aHealthyClusterHasNoFindings() {
        assertThat(cluster.run(60)).isEmpty();
        assertNoFindings();
    }

    @ParameterizedTest
    @CsvSource({
        "2, true, false, NODE_PORT, 5",
        "2, true, true, NODE_PORT, 5",
        "2, false, true, METADATA, 19",
        "3, true, false, NODE_PORT, 5"
    })
    void aNodeThatCannotBeCalledIsFencedOnceAndReturnsWithTheNetwork(
            int node, boolean nodePort, boolean raftPort, Unreachable cause, int seconds) {
        cluster = new ProbedCluster(3, 4);
        if (nodePort) {
            blockInbound(node);
        }
        if (raftPort) {
            cluster.withoutMetadata.add(node);
        }
        assertThat(cluster.run(2)).isEmpty();
        assertThat(cluster.run(seconds - 2)).containsExactly("fenced " + node);
        assertThat(cluster.run(120)).isEmpty();
        assertThat(cluster.unreachable).isEqualTo(Map.of(node, cause));

        heal();
        assertThat(cluster.run(7)).containsExactly("unfenced " + node);
        assertThat(cluster.run(60)).isEmpty();
        assertNoFindings();
    }

    @Test
    void isrProposalsOfAnUnreachableLeaderAreDeferredBeforeItsFollowersTimeOut() {
        blockInbound(2);
        cluster.run(2);
        assertThat(cluster.defersIsrProposalOf(1)).isFalse();
        runWithDeferredProposals(5);
        assertThat(cluster.events).containsExactly("fenced 2");
    }

    @Test
    void isrProposalsAreDeferredEvenIfTheyArriveBeforeTheTermBegins() {
        blockInbound(2);
        cluster.elect(1);
        runWithDeferredProposals(5);
        assertThat(cluster.events).containsExactly("fenced 2");
    }

    @ParameterizedTest
    @CsvSource({
        "suspects, false",
        "suspects, true",
        "backoff, false",
        "backoff, true",
        "pause, false",
        "pause, true"
    })
    void isrProposalsAreDeferredWhileShortOverloadsDelayFencing(
            String overload, boolean newController) {
        blockInbound(2);
        if (newController) {
            cluster.elect(0);
        }
        for (int round = 0; round < 4; round++) {
            switch (overload) {
                case "suspects" -> cluster.blocked = (from, to) -> to != 0;
                case "backoff" -> cluster.electionBackoff = 2;
                default -> cluster.frozen.add(2);
            }
            if (round == 0 && !newController) {
                // Its last response is still recent.
                cluster.run(2);
            } else {
                runWithDeferredProposals(2);
            }
            blockInbound(2);
            cluster.electionBackoff = 1;
            cluster.frozen.clear();
            runWithDeferredProposals(2);
            if (round == 0) {
                assertThat(cluster.events).as("the fencing is delayed").isEmpty();
            }
        }
        runWithDeferredProposals(6);
        assertThat(cluster.events).containsExactly("fenced 2");
    }

    @Test
    void isrProposalsAreNotDeferredThroughALongOverload() {
        cluster.electionBackoff = 2;
        blockInbound(2);
        assertThat(cluster.run(7)).isEmpty();
        assertThat(cluster.defersIsrProposalOf(2)).isFalse();
    }

    @Test
    void isrProposalsAreDeferredWhileABackoffDelaysTheControllersResignation() {
        cluster.elect(2);
        cluster.run(2);
        blockInbound(2);
        cluster.run(2);
        cluster.electionBackoff = 4;
        runWithDeferredProposals(8);
        assertThat(cluster.events).isEmpty();
        cluster.electionBackoff = 1;
        assertThat(cluster.run(10)).containsExactly("transfer to 0", "fenced 2");
    }

    @Test
    void isrProposalsAreDeferredDuringALongHeartbeatGap() {
        cluster.electionBackoff = 4;
        cluster.frozen.add(2);
        cluster.run(2);
        runWithDeferredProposals(8);
        assertThat(cluster.events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void isrProposalsAreDeferredForAtMostTenSessionTimeouts(int node) {
        cluster.transfersFail = true;
        blockInbound(node);
        for (int second = 0; second < 31; second++) {
            cluster.electionBackoff = 1 + second % 2;
            assertThat(cluster.run(1)).noneMatch(event -> event.startsWith("fenced"));
        }
        assertThat(cluster.defersIsrProposalOf(node)).isFalse();
    }

    /** Stops early when a node is fenced. */
    private void runWithDeferredProposals(int seconds) {
        for (int step = 0; step < 10 * seconds && cluster.events.isEmpty(); step++) {
            assertThat(cluster.defersIsrProposalOf(2)).as("step %d", step).isTrue();
            cluster.run(0.1);
        }
    }

    @Test
    void noNewControllerUnfencesAnUnreachableNodeNotEvenThatNode() {
        blockInbound(2);
        assertThat(cluster.run(10)).containsExactly("fenced 2");
        cluster.elect(1);
        assertThat(cluster.run(30)).isEmpty();
        cluster.elect(2);
        assertThat(cluster.run(60)).containsExactly("transfer to 0");
    }

    @Test
    void aFlappingLinkDoesNotUnfenceAnUnreachableNode() {
        blockInbound(2);
        assertThat(cluster.run(10)).containsExactly("fenced 2");
        for (int round = 0; round < 20; round++) {
            heal();
            assertThat(cluster.run(1)).isEmpty();
            blockInbound(2);
            assertThat(cluster.run(4)).isEmpty();
        }
    }

    @Test
    void aControllerThatCannotBeCalledResignsAndIsFencedInsteadOfTheOthers() {
        cluster = new ProbedCluster(3, 5);
        blockInbound(0);
        assertThat(cluster.run(10)).containsExactly("transfer to 1", "fenced 0");
        assertThat(cluster.run(120)).isEmpty();
        heal();
        assertThat(cluster.run(7)).containsExactly("unfenced 0");
    }

    @Test
    void aControllerThatCannotResignFencesNobody() {
        cluster.transfersFail = true;
        blockInbound(0);
        assertThat(cluster.run(30)).isNotEmpty().containsOnly("transfer to 1");

        cluster = new ProbedCluster(1, 3);
        blockInbound(0);
        assertThat(cluster.run(60)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 2"})
    void oneNodeThatCannotCallAnotherDeposesNobody(int caller, int callee) {
        cluster.blocked = (from, to) -> from == caller && to == callee;
        assertThat(cluster.run(120)).isEmpty();
    }

    @Test
    void aControllerThatCanCallNobodyFencesNobody() {
        cluster.blocked = (from, to) -> from == 0;
        assertThat(cluster.run(120)).isEmpty();
        assertNoFindings();
    }

    @Test
    void mostBrokersAreNeverFencedAsUnreachable() {
        cluster = new ProbedCluster(3, 7);
        cluster.blocked = (from, to) -> to >= 3;
        assertThat(cluster.run(120)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastBrokersToRecoverFromACommonFaultAreNotFenced(boolean nodePort) {
        cluster = new ProbedCluster(3, 9);
        Set<Integer> blocked = new HashSet<>();
        cluster.blocked = (from, to) -> blocked.contains(to);
        Set<Integer> affected = nodePort ? blocked : cluster.withoutMetadata;
        affected.addAll(List.of(3, 4, 5, 6, 7, 8));
        assertThat(cluster.run(60)).isEmpty();

        affected.removeAll(List.of(3, 4, 5));
        assertThat(cluster.run(1)).isEmpty();
        affected.removeAll(List.of(6, 7));

        assertThat(cluster.run(20)).as("only the one that stays away").containsExactly("fenced 8");
    }

    @Test
    void aNodeGetsTimeToRecoverAfterAnOverload() {
        cluster.electionBackoff = 8;
        cluster.withoutMetadata.add(2);
        assertThat(cluster.run(60)).isEmpty();

        cluster.electionBackoff = 1;
        assertThat(cluster.run(5)).isEmpty();
        heal();

        assertThat(cluster.run(60)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueuedFencingIsDroppedIfTheNodeRecovers(boolean afterAnOverload) {
        cluster = new ProbedCluster(3, 7);
        cluster.commitTime = Duration.ofMillis(900);
        cluster.blocked = (from, to) -> to >= 5;
        for (int step = 0; step < 100 && cluster.unreachable.isEmpty(); step++) {
            cluster.run(0.1);
        }
        assertThat(cluster.unreachable).containsOnlyKeys(5, 6);
        if (afterAnOverload) {
            cluster.electionBackoff = 8;
            cluster.run(10);
            cluster.commitTime = Duration.ZERO;
            cluster.electionBackoff = 1;
            cluster.run(1);
        }

        heal();
        cluster.run(10);

        assertThat(cluster.events)
                .as("the first may have had its turn")
                .filteredOn(event -> event.startsWith("fenced"))
                .hasSizeLessThan(2);
    }

    @Test
    void aSlowlyElectedControllerDoesNotUnfenceAnUnreachableNode() {
        blockInbound(2);
        assertThat(cluster.run(10)).containsExactly("fenced 2");

        cluster.electionBackoff = 2;
        cluster.elect(1);
        assertThat(cluster.run(4)).isEmpty();
        cluster.electionBackoff = 1;

        assertThat(cluster.run(30)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void brokersGetTimeToReconnectToAControllerThatWasIsolated(int voters) {
        cluster = new ProbedCluster(voters, 6);
        cluster.transfersFail = true;
        blockInbound(0);
        cluster.run(30);

        cluster.blocked = (from, to) -> to == 0 && from > 1;
        assertThat(cluster.run(3)).noneMatch(event -> event.startsWith("fenced"));
        cluster.blocked = (from, to) -> to == 0 && from == 5;

        assertThat(cluster.run(5)).as("only the one that stays away").containsExactly("fenced 5");
    }

    @Test
    void withoutAWitnessOfThisVersionTheNodeIsTrustedAndMayShrinkItsIsr() {
        cluster.old.add(1);
        blockInbound(2);
        assertThat(cluster.run(7)).isEmpty();
        assertNoFindings();
        assertThat(cluster.run(60)).isEmpty();
    }

    @Test
    void oneWitnessOfThisVersionIsFoundAmongOlderOnes() {
        cluster = new ProbedCluster(3, 6);
        cluster.old.addAll(List.of(1, 2, 3, 5));
        blockInbound(5);
        assertThat(cluster.run(10)).containsExactly("fenced 5");
    }

    @Test
    void aNodeThatCannotCallOutIsFencedAsSilent() {
        cluster.blocked = (from, to) -> from == 2;
        assertThat(cluster.run(3.2)).containsExactly("fenced 2");
        assertThat(cluster.run(60)).isEmpty();
    }

    @Test
    void aPausedNodeIsJudgedByItsSessionAlone() {
        cluster.frozen.add(2);
        assertThat(cluster.run(2.2)).isEmpty();
        cluster.frozen.clear();
        assertThat(cluster.run(10)).isEmpty();

        cluster.frozen.add(2);
        assertThat(cluster.run(10)).containsExactly("fenced 2");
        cluster.frozen.clear();
        assertThat(cluster.run(1.1)).containsExactly("unfenced 2");
    }

    @Test
    void sessionTimeoutGrowsWithTheElectionBackoff() {
        cluster.electionBackoff = 8;
        cluster.heartbeatSteps = 80;
        assertThat(cluster.run(120)).isEmpty();
        cluster.frozen.add(2);
        assertThat(cluster.run(13)).containsExactly("fenced 2");
    }

    /** Whenever the rule is set, and wherever the controller moves meanwhile. */
    @Test
    void onlyTheBlockedNodeIsFencedAndOnlyOnce() {
        for (long seed = 0; seed < 100; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            int voters = 3 + 2 * random.nextInt(2);
            int nodes = voters + random.nextInt(3);
            int victim = random.nextInt(nodes);
            cluster = new ProbedCluster(voters, nodes);
            cluster.run(random.nextInt(30) / 10.0);
            blockInbound(victim);
            for (int election = 0; election < 4; election++) {
                cluster.run(1 + random.nextInt(100) / 10.0);
                cluster.elect(random.nextInt(voters));
            }
            cluster.run(12);
            heal();
            cluster.run(8);
            assertThat(cluster.events.stream().filter(event -> !event.startsWith("transfer")))
                    .as("seed %d", seed)
                    .containsExactly("fenced " + victim, "unfenced " + victim);
        }
    }

    @Test
    void aMetadataDiskThatStallsForTwelveSecondsFencesNobody() {
        cluster.withoutMetadata.add(2);
        assertThat(cluster.run(12)).isEmpty();
        heal();
        assertThat(cluster.run(60)).isEmpty();
    }

    @Test
    void whileTheCheckIsOffOnlySilentNodesAreFenced() {
        blockInbound(2);
        cluster.withoutMetadata.add(2);
        assertThat(cluster.run(10)).containsExactly("fenced 2");

        cluster.fencesUnreachable = false;
        assertThat(cluster.run(60)).containsExactly("unfenced 2");
        assertNoFindings();

        cluster.frozen.add(1);
        assertThat(cluster.run(4)).containsExactly("fenced 1");
        cluster.frozen.clear();
        assertThat(cluster.run(4)).containsExactly("unfenced 1");

        cluster.fencesUnreachable = true;
        assertThat(cluster.run(10)).containsExactly("fenced 2");
    }
}
