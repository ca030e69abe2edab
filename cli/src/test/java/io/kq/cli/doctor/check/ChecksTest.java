package io.kq.cli.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.client.admin.HealthReport;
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
        assertThat(sample.problems()).isEmpty();
    }

    private static HealthReport.Finding reported(String area) {
        return new HealthReport.Finding(
                "code", HealthReport.Severity.WARNING, area, area, "impact", List.of());
    }

    @Test
    void eachFindingOfTheHealthModelIsShownOnceUnderItsCheck() {
        sample.health(
                false,
                reported("quorum"),
                reported("shards"),
                reported("nodes"),
                reported("partitions"),
                reported("disks"),
                reported("unheard-of"));

        assertThat(Checks.all(sample.facts()))
                .flatMap(result ->
                        result.found().stream()
                                .map(finding -> result.check() + " " + finding.problem())
                                .toList())
                .containsExactlyInAnyOrder(
                        "QUORUM quorum",
                        "SHARDS shards",
                        "NODES nodes",
                        "NODES unheard-of",
                        "PARTITIONS partitions",
                        "DISKS disks");
    }

    @Test
    void aDeadNodeIsLeftToTheHealthModelUnlessItsProcessHangs() {
        assertThat(sample.down(2).problems()).isEmpty();

        sample.silent(2, "accepts the connection but does not answer");
        assertThat(sample.only().next().get(0)).startsWith("kill -CONT");
    }

    @Test
    void theReportOfANodeThatIsCutOffPointsToAnotherNode() {
        assertThat(sample.health(true).only().next()).containsExactly("kq doctor -b kq-1:9092");
    }

    @Test
    void aNodeThatHangsIsToldFromOneThatOnlyThisMachineCannotReach() {
        sample.silent(1, "unknown host");
        Finding elsewhere = sample.only();
        assertThat(elsewhere.severity()).isEqualTo(Severity.NOTE);
        assertThat(elsewhere.problem())
                .isEqualTo("Node 1 cannot be reached from here at kq-1:9092: unknown host.");
        assertThat(elsewhere.meaning()).startsWith("Requests for it are forwarded by node 0. ");
        sample.node(1, true, false, Duration.ofHours(1), 4)
                .silent(1, "accepts the connection but does not answer");
        Finding hangs = sample.only();
        assertThat(hangs.severity()).isEqualTo(Severity.WARNING);
        assertThat(hangs.problem()).contains("accepts connections but does not respond");
    }

    @Test
    void anAddressMayLeadToAnotherNodeOrAnotherCluster() {
        assertThat(sample.answers(1, 0, Duration.ZERO).problems())
                .containsExactly(
                        "NOTE kq-1:9092, the address of node 1, reaches node 0 from here.");
        sample.address(
                new AddressFacts(
                        "kq-1:9092",
                        OptionalInt.of(1),
                        Learned.of(new NodeAnswer(1, "another", 0, 1, 0)),
                        Duration.ZERO,
                        OptionalLong.empty()));
        assertThat(sample.problems())
                .containsExactly("CRITICAL kq-1:9092 belongs to another cluster, another.");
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
    void versionsMayDifferForAWhile() {
        assertThat(sample.version(2, "0.2.0").problems())
                .containsExactly(
                        "NOTE Nodes run different versions: 0.1.0 (nodes 0, 1), 0.2.0 (node 2).");
    }

    @Test
    void disksAreToldBeforeTheyAreFull() {
        sample.node(1, true, false, Duration.ofHours(1), 4, SampleFacts.directory(14));
        assertThat(sample.problems())
                .containsExactly(
                        "WARNING Disks are nearly full: /data of node 1 (14.0MiB of 100.0MiB"
                                + " free).");
    }

    @Test
    void leadersAreUnbalancedOnlyWhereThereAreMany() {
        sample.node(0, true, false, Duration.ofHours(1), 12, SampleFacts.directory(80));
        assertThat(sample.problems()).isEmpty();
        sample.node(0, true, false, Duration.ofHours(1), 40, SampleFacts.directory(80));
        assertThat(sample.problems())
                .containsExactly("NOTE Node 0 leads 40 of 48 partitions; an even share is 16.");
    }
}
