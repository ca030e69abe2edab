package io.kq.broker.health;

import static io.kq.broker.health.FindingKind.BROKER_DRAINED;
import static io.kq.broker.health.FindingKind.CODEC_UNAVAILABLE;
import static io.kq.broker.health.FindingKind.INDEX_UNAVAILABLE;
import static io.kq.broker.health.FindingKind.LOGS_OPENING;
import static io.kq.broker.health.FindingKind.REPLICA_DAMAGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.health.NodeReport.Details;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.controller.Unreachable;
import io.kq.protocol.record.CompressionCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes and their directories, and which of their findings decide readiness. */
class NodeFindingsTest {

    private final SampleCluster cluster = new SampleCluster();

    private Optional<FindingKind> readinessBlocker() {
        return HealthModel.readinessBlocker(cluster.report(1)).map(Finding::kind);
    }

    @ParameterizedTest
    @CsvSource({"DISK_FULL,is full", "FAILED,failed: I/O error", "OFFLINE,is offline: I/O error"})
    void aDirectoryThatIsNotWritableIsNamedAndItsIndexIsNot(DiskHealth state, String what) {
        cluster.directory(1, state, 0, true);

        assertThat(cluster.askedAt(0).problems())
                .extracting(Finding::problem)
                .containsExactly("Data directory /data of broker 1 " + what + ".");
        assertThat(readinessBlocker()).as("it must be reachable to free space").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NODE_PORT,other nodes cannot reach it", "METADATA,it receives no metadata"})
    void aNodeThatTheControllerKeepsFencedIsUnreachableAndNotDown(Unreachable cause, String what) {
        cluster.down(2)
                .details(
                        0,
                        own ->
                                new Details(
                                        0,
                                        own.raftGroups(),
                                        Map.of(),
                                        0,
                                        List.of(),
                                        List.of(),
                                        Map.of(2, cause)));

        assertThat(cluster.finding(FindingKind.NODE_UNREACHABLE).problem())
                .startsWith("Broker 2 sends heartbeats, but " + what);
        assertThat(cluster.askedAt(0).problems())
                .extracting(Finding::kind)
                .doesNotContain(FindingKind.BROKER_DOWN);
    }

    @Test
    void damagedReplicasAreCounted() {
        cluster.directory(1, DiskHealth.WRITABLE, 2, false);
        assertThat(cluster.finding(REPLICA_DAMAGED).problem())
                .isEqualTo("2 partitions have damaged data in /data of broker 1.");
    }

    @Test
    void aNodeWithoutItsIndexIsDegradedAndNotReady() {
        cluster.directory(1, DiskHealth.WRITABLE, 0, true);

        assertThat(cluster.finding(INDEX_UNAVAILABLE).nextSteps())
                .anyMatch(step -> step.contains("noexec"));
        assertThat(readinessBlocker()).hasValue(INDEX_UNAVAILABLE);
    }

    @Test
    void aCodecWhoseLibraryDoesNotLoadIsNamedWithItsCause() {
        Map<String, String> broken =
                CodecProbe.brokenCodecs(codec -> {
                    if (codec == CompressionCodec.ZSTD) {
                        throw new UnsatisfiedLinkError("failed to map segment\nmore");
                    }
                });
        cluster.details(1, own -> new Details(0, own.raftGroups(), broken, 0, List.of()));

        Finding finding = cluster.finding(CODEC_UNAVAILABLE);
        assertThat(finding.problem()).isEqualTo("Broker 1 cannot load the zstd compression codec.");
        assertThat(finding.impact()).endsWith("failed to map segment");
        assertThat(readinessBlocker()).hasValue(CODEC_UNAVAILABLE);
    }

    @Test
    void allCodecsLoadHere() {
        assertThat(CodecProbe.brokenCodecs()).isEmpty();
    }

    @Test
    void aNodeThatIsStillOpeningLogsIsNotReady() {
        cluster.details(1, own -> new Details(0, own.raftGroups(), Map.of(), 40, List.of()));

        assertThat(cluster.finding(LOGS_OPENING).problem())
                .isEqualTo("Broker 1 is still opening 40 logs.");
        assertThat(readinessBlocker()).hasValue(LOGS_OPENING);
    }

    @Test
    void readinessDoesNotDependOnAnyQuorum() {
        cluster.leader(RaftView.METADATA, -1).leader(0, -1).down(0).down(2);
        assertThat(readinessBlocker()).isEmpty();
    }

    @Test
    void aDrainedNodeIsOnlyANote() {
        assertThat(cluster.drained(1).kinds()).containsExactly(BROKER_DRAINED);
        assertThat(cluster.askedAt(0).problems()).isEmpty();
    }
}
