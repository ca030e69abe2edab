package io.kq.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.cli.fake.JsonSchema;
import io.kq.client.admin.ClusterDescription.Health;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.HealthReport.Finding;
import io.kq.client.admin.HealthReport.RaftGroup;
import io.kq.client.admin.HealthReport.Severity;
import io.kq.client.admin.ProbeStep;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands show the same health report, and say when their output is stale. */
class HealthOutputTest {

    private static final List<Integer> ALL = List.of(0, 1, 2);
    private static final String STALE = "so this output may be stale";
    private static final String PROBLEM = "Coordination shard 1 has no majority: 1 of 3 voters up.";

    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void threeNodes() {
        cluster.addBroker(1, true);
        cluster.addBroker(2, true);
        cluster.addTopic("t", 1);
    }

    private CommandRun run(String line) {
        return CommandRun.against(cluster).run(line);
    }

    private void reportShard(RaftGroup shard, Finding... findings) {
        List<String> problems = Arrays.stream(findings).map(Finding::problem).toList();
        cluster.operator()
                .reports(
                        new HealthReport(
                                new Health(problems.isEmpty(), problems, 1, 0, 0, 0),
                                List.of(findings),
                                List.of(new RaftGroup(-1, 1, ALL, ALL, List.of()), shard),
                                false));
    }

    @Test
    void aLostShardIsCriticalForEveryCommand() {
        reportShard(
                new RaftGroup(1, -1, ALL, List.of(0), ALL),
                new Finding(
                        "shard_no_majority",
                        Severity.CRITICAL,
                        "shards",
                        PROBLEM,
                        "Groups stop.",
                        List.of("start nodes 1, 2")));
        String verdict = "CRITICAL (Coordination shard 1 has no majority)\n";

        CommandRun health = run("cluster health");
        assertThat(health.exitCode()).isEqualTo(10);
        assertThat(health.out()).isEqualTo(verdict + "  " + PROBLEM + "\n");
        assertThat(run("cluster status").out()).contains("HEALTH  " + verdict);
        assertThat(run("doctor").out())
                .startsWith("CRITICAL")
                .contains("CRITICAL: " + PROBLEM + "\n  Groups stop.\n  next: start nodes 1, 2\n")
                .contains("\n  see: docs/reference/health.md#shard_no_majority\n");
        assertThat(run("node status").out()).doesNotContain(" ok");

        String json = run("cluster status -o json").out();
        assertThat(JsonSchema.named("cluster").violations(json)).isEmpty();
        assertThat(json)
                .contains("\"code\":\"shard_no_majority\"")
                .contains("{\"shard\":1,\"leader\":-1,\"voters\":[0,1,2],\"up\":[0]}");
    }

    @Test
    void aNodeThatOnlyAShardNeedsIsNotSafeToStop() {
        reportShard(new RaftGroup(3, 0, ALL, List.of(0, 1), List.of(0, 1)));

        CommandRun needed = run("node status 1 -o json");
        assertThat(needed.out()).contains("\"metadataIfStopped\":false,\"neededByShards\":[3]");
        assertThat(needed.err()).contains("Do not stop node 1");
        CommandRun spare = run("node status 2");
        assertThat(spare.out()).endsWith(" ok\n");
        assertThat(spare.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics --describe",
                "topics --list",
                "cluster status",
                "cluster brokers",
                "node status",
                "acls --list",
                "reassign --list",
                "configs --describe --topic t",
                "configs --describe --entity-type users"
            })
    void outputFromANodeWithoutAControllerSaysSo(String command) {
        CommandRun fresh = run(command + " -o json");
        assertThat(fresh.err()).doesNotContain(STALE);
        assertThat(fresh.out()).doesNotContain("\"stale\":true");

        cluster.loseMetadataLeader();

        CommandRun stale = run(command);
        assertThat(stale.exitCode()).isZero();
        assertThat(stale.err()).containsOnlyOnce(STALE);
        assertThat(run(command + " -o json").out()).contains("\"stale\":true");
    }

    @Test
    void anUncleanElectionWithoutAQuorumFailsInsteadOfTrustingStaleLeaders() {
        cluster.loseMetadataLeader();

        CommandRun run = run("leaders --elect --election-type unclean --topic t");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains("[QUORUM_LOST]").doesNotContain("has a leader");
    }

    @Test
    void aFailedShardIsNotBlamedOnTheMetadataQuorum() {
        for (RejectedException failure :
                List.of(
                        new RejectedException(ErrorCode.NOT_COORDINATOR, "no coordinator"),
                        new RejectedException(ErrorCode.QUORUM_LOST, "waiting")
                                .with("shard", "2"))) {
            cluster.goDown(failure);
            assertThat(run("groups --list").err())
                    .contains("the coordination shard has no leader", "next: kq doctor")
                    .doesNotContain("metadata quorum");
        }
    }

    @Test
    void aFailedProbeStepMakesAHealthyClusterCritical() {
        reportShard(new RaftGroup(3, 0, ALL, ALL, List.of()));
        List<ProbeStep> steps = cluster.operator().probeSteps();
        steps.add(new ProbeStep("write", 1, -1, Duration.ZERO, Optional.empty()));
        assertThat(run("cluster health --probe").exitCode()).isZero();

        steps.add(
                new ProbeStep(
                        "commit", 1, 3, Duration.ZERO, Optional.of("CommitOffsets timed out.")));

        CommandRun probed = run("cluster health --probe");
        assertThat(probed.exitCode()).isEqualTo(10);
        assertThat(probed.out())
                .startsWith("CRITICAL")
                .contains("commit step failed on broker 1 in shard 3: CommitOffsets timed out.");
        assertThat(probed.err()).contains("1 of 2 steps passed");
        assertThat(run("cluster health --probe -o json").out())
                .contains("\"healthy\":false", "\"code\":\"probe_failed\"");
        assertThat(run("cluster health").exitCode()).isZero();
    }
}
