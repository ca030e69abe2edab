package io.kq.cli.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.client.admin.ClusterDescription.DirectoryDescription;
import io.kq.client.admin.ClusterDescription.DirectoryState;
import io.kq.client.admin.NodeAnswer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ChecksTest {

    private final SampleFacts sample = new SampleFacts();

    @Test
    void findNothingInAClusterThatIsWell() {
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0, 1, 2));
        assertThat(sample.problems()).isEmpty();
    }

    @Test
    void oneDeadNodeIsOneFindingWithAllThatFollows() {
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0, 1)).down(2);
        Finding finding = sample.only();
        assertThat(finding.severity()).isEqualTo(Severity.WARNING);
        assertThat(finding.problem()).isEqualTo("Node 2 (kq-2:9092) has been down for 42 s.");
        assertThat(finding.meaning())
                .isEqualTo(
                        "12 partitions have a copy less: one more failure may stop writes. If one"
                            + " more metadata voter stops, nothing can be changed, and no leader"
                            + " that dies is replaced.");
        assertThat(finding.next()).anyMatch(step -> step.startsWith("kq node decommission 2"));
    }

    @Test
    void whatToDoWithANodeThatHangsIsNotToStartIt() {
        sample.down(2).silent(2, "accepts the connection but does not answer");
        assertThat(sample.only().next().get(0)).startsWith("its process is there and hangs");
    }

    @Test
    void aLostQuorumNamesWhoHasToCome() {
        sample.down(1).down(2).leaderless();
        Finding worst = Checks.found(Checks.all(sample.facts())).get(0);
        assertThat(worst.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(worst.problem())
                .isEqualTo("There is no metadata leader: 1 of 3 voters answers, and it takes 2.");
        assertThat(worst.next()).contains("start nodes 1, 2; 1 more will do");
    }

    @Test
    void aLeaderWhoseVotersAnswerNobodyIsNoneBeforeItKnows() {
        sample.node(1, true, false, Duration.ofHours(1), 4).silent(1, "connection refused");
        assertThat(sample.only().meaning()).endsWith("Within seconds others lead what it led.");
        sample.node(2, true, false, Duration.ofHours(1), 4).silent(2, "connection refused");
        assertThat(sample.problems())
                .contains(
                        "CRITICAL There is no metadata leader: 1 of 3 voters answers, and it takes"
                                + " 2.");
        assertThat(Checks.found(Checks.all(sample.facts())))
                .noneMatch(finding -> finding.meaning().contains("others lead what it led"));
    }

    @Test
    void aVoterThatWasFencedBeforeRaftMissesItMakesNoMajority() {
        sample.down(1).voter(1, true, 0);
        sample.node(2, true, false, Duration.ofHours(1), 4).silent(2, "connection refused");
        assertThat(sample.problems())
                .anyMatch(problem -> problem.contains("no metadata leader: 1 of 3 voters"));
    }

    @Test
    void anElectionUnderWayIsToldFromALostQuorum() {
        assertThat(sample.leaderless().only().next().get(0)).startsWith("kq doctor (again");
    }

    @Test
    void aNodeThatIsCutOffIsToldFromAClusterWithoutLeader() {
        sample.address(
                new AddressFacts(
                        "kq-1:9092",
                        OptionalInt.of(1),
                        Learned.of(new NodeAnswer(1, SampleFacts.CLUSTER, -1, 9, 0)),
                        Duration.ZERO,
                        OptionalLong.empty()));
        String cutOff = "WARNING Node 1 knows of no metadata leader, and others do.";
        assertThat(sample.problems()).containsExactly(cutOff);
        assertThat(sample.leader(-1).problems()).as("asked at that node").containsExactly(cutOff);
    }

    @Test
    void aVoterWhoseNodeIsUpLostItsDisk() {
        Finding finding = sample.voter(1, false, -1).only();
        assertThat(finding.problem()).isEqualTo("Node 1 is up, and does not vote as it should.");
        assertThat(finding.next()).anyMatch(step -> step.startsWith("kq cluster replace-voter 1"));
    }

    @Test
    void votersThatLagAndEvenNumbersOfThemAreTold() {
        assertThat(sample.voter(1, true, 5_000).problems())
                .containsExactly("WARNING Metadata voter 1 is 5000 entries behind.");
        assertThat(sample.voter(1, true, 0).withoutVoter(2).problems())
                .containsExactly("NOTE There are 2 metadata voters.");
    }

    @Test
    void partitionsWithoutLeaderNameTheNodesThatWouldBringThemBack() {
        sample.partition("orders", -1, List.of(1, 2), List.of(2));
        Finding finding = sample.only();
        assertThat(finding.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(finding.problem())
                .isEqualTo("1 partition has no leader that answers: orders-0.");
        assertThat(finding.next()).contains("start node 2");
    }

    @Test
    void aLeaderThatAnswersNobodyIsNone() {
        sample.partition("orders", 1, List.of(0, 1, 2), List.of(0, 1, 2))
                .node(1, true, false, Duration.ofHours(1), 4)
                .silent(1, "connection refused");
        assertThat(sample.problems())
                .containsExactly(
                        "CRITICAL 1 partition has no leader that answers: orders-0.",
                        "WARNING Node 1 (kq-1:9092) counts as up and answers nobody: connection"
                                + " refused.");
    }

    @Test
    void refusedWritesAreCriticalAndSlowCopiesAreNot() {
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0));
        assertThat(sample.problems())
                .containsExactly(
                        "CRITICAL 1 partition refuses writes: orders-0.",
                        "WARNING 1 partition has copies out of sync on nodes 1, 2, which are up.");
    }

    @Test
    void topicsWithOneCopyAreWorthANoteWhereThereCouldBeMore() {
        sample.partition("alone", 0, List.of(0), List.of(0));
        assertThat(sample.problems()).containsExactly("NOTE 1 topic has one replica: alone.");
    }

    @Test
    void aNodeThatHangsIsToldFromOneThatOnlyThisMachineCannotReach() {
        sample.silent(1, "unknown host");
        Finding elsewhere = sample.only();
        assertThat(elsewhere.severity()).isEqualTo(Severity.NOTE);
        assertThat(elsewhere.problem())
                .isEqualTo("Node 1 cannot be reached from here at kq-1:9092: unknown host.");
        assertThat(elsewhere.meaning()).startsWith("Requests for it are forwarded by node 0: ");
        sample.node(1, true, false, Duration.ofHours(1), 4)
                .silent(1, "accepts the connection but does not answer");
        Finding hangs = sample.only();
        assertThat(hangs.severity()).isEqualTo(Severity.WARNING);
        assertThat(hangs.problem()).contains("counts as up and answers nobody");
    }

    @Test
    void anAddressMayLeadToAnotherNodeOrAnotherCluster() {
        assertThat(sample.answers(1, 0, Duration.ZERO).problems())
                .containsExactly(
                        "NOTE kq-1:9092, the address of node 1, leads to node 0 from here.");
        sample.address(
                new AddressFacts(
                        "kq-1:9092",
                        OptionalInt.of(1),
                        Learned.of(new NodeAnswer(1, "another", 0, 1, 0)),
                        Duration.ZERO,
                        OptionalLong.empty()));
        assertThat(sample.problems())
                .containsExactly("CRITICAL kq-1:9092 leads to another cluster, another.");
    }

    @Test
    void whereNobodyAnswersEachAddressHasItsReason() {
        Learned<?> none = Learned.unknown("no node answers");
        Facts facts =
                new Facts(
                        0,
                        unknown(none),
                        unknown(none),
                        unknown(none),
                        unknown(none),
                        List.of(AddressFacts.silent("a:1", "unknown host")),
                        List.of(),
                        Optional.empty());
        List<Checks.Result> results = Checks.all(facts);
        assertThat(Checks.found(results))
                .extracting(Finding::problem)
                .containsExactly("No node answers: a:1 unknown host.");
        assertThat(results)
                .filteredOn(result -> !result.findings().isKnown())
                .hasSizeGreaterThan(5);
    }

    private static <T> Learned<T> unknown(Learned<?> like) {
        return Learned.unknown(like.problem());
    }

    @Test
    void theClockThatIsWrongIsTheOneThatTheOthersDoNotAgreeWith() {
        assertThat(sample.answers(1, 1, Duration.ofSeconds(-42)).problems())
                .containsExactly(
                        "WARNING The clock of node 1 is 42 s behind that of this machine.");
        sample.answers(0, 0, Duration.ofSeconds(41)).answers(1, 1, Duration.ofSeconds(42));
        assertThat(sample.answers(2, 2, Duration.ofSeconds(42)).problems())
                .containsExactly(
                        "WARNING The clock of this machine is 41 s behind those of all nodes.");
        sample.answers(0, 0, Duration.ofSeconds(4));
        assertThat(sample.answers(1, 1, Duration.ZERO).answers(2, 2, Duration.ZERO).problems())
                .isEmpty();
    }

    @Test
    void aDrainedNodeIsToldAtOnceAndIsNoTroubleIfNothingMissesIt() {
        sample.node(1, true, true, Duration.ofSeconds(3), 0, SampleFacts.directory(80));
        assertThat(sample.problems()).containsExactly("NOTE Node 1 has been drained for 3 s.");
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0, 2));
        assertThat(sample.only().severity()).isEqualTo(Severity.WARNING);
        assertThat(sample.only().next()).first().asString().startsWith("kq node undrain 1");
    }

    @Test
    void writesThatADrainStoppedComeBackByItsEnd() {
        sample.node(1, true, true, Duration.ofSeconds(3), 0, SampleFacts.directory(80)).down(2);
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0));
        Finding worst = Checks.found(Checks.all(sample.facts())).get(0);
        assertThat(worst.problem()).isEqualTo("1 partition refuses writes: orders-0.");
        assertThat(worst.next().get(0)).isEqualTo("kq node undrain 1 (it is drained)");
        assertThat(worst.next().get(1)).startsWith("start node 2; do not lower");
    }

    @Test
    void aSettingThatNoNodeCanMeetIsNamedAsTheCause() {
        sample.partition("orders", 0, List.of(0, 1, 2), List.of(0, 1, 2), 9);
        Finding finding = sample.only();
        assertThat(finding.problem()).isEqualTo("1 topic refuses all writes: orders.");
        assertThat(finding.next())
                .singleElement()
                .asString()
                .startsWith(
                        "kq configs --alter --topic orders --delete-config min.insync.replicas ");
    }

    @Test
    void oneVoterAmongThreeNodesIsTooFew() {
        Finding finding = sample.withoutVoter(1).withoutVoter(2).only();
        assertThat(finding.severity()).isEqualTo(Severity.WARNING);
        assertThat(finding.problem()).isEqualTo("Node 0 is the only metadata voter.");
        assertThat(finding.next())
                .containsExactly("kq cluster add-voter 1", "kq cluster add-voter 2");
    }

    @Test
    void versionsMayDifferForAWhile() {
        assertThat(sample.version(2, "0.2.0").problems())
                .containsExactly(
                        "NOTE Nodes run different versions: 0.1.0 (nodes 0, 1), 0.2.0 (node 2).");
    }

    @Test
    void disksAreToldBeforeTheyAreFullAndWhenTheyAre() {
        sample.node(1, true, false, Duration.ofHours(1), 4, SampleFacts.directory(14));
        assertThat(sample.problems())
                .containsExactly(
                        "WARNING Disks are nearly full: /data of node 1 (14.0MiB of 100.0MiB"
                                + " free).");
        sample.node(1, true, false, Duration.ofHours(1), 4, broken(DirectoryState.FULL));
        assertThat(sample.problems())
                .containsExactly("CRITICAL The disk of /data of node 1 is full.");
        sample.node(1, true, false, Duration.ofHours(1), 4, broken(DirectoryState.FAILED));
        assertThat(sample.problems())
                .containsExactly("CRITICAL Data directory /data of node 1 failed: I/O error.");
    }

    private static DirectoryDescription broken(DirectoryState state) {
        return new DirectoryDescription("/data", state, "I/O error", 4, 0, 1, 1, 100);
    }

    @Test
    void leadersAreUnbalancedOnlyWhereThereAreMany() {
        sample.node(0, true, false, Duration.ofHours(1), 12, SampleFacts.directory(80));
        assertThat(sample.problems()).isEmpty();
        sample.node(0, true, false, Duration.ofHours(1), 40, SampleFacts.directory(80));
        assertThat(sample.problems())
                .containsExactly("NOTE Node 0 leads 40 of 48 partitions; its share is 16.");
    }
}
