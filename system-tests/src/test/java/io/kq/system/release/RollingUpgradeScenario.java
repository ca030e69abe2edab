package io.kq.system.release;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.admin.MetadataUpgrade;
import io.kq.metadata.record.FeatureLevel;
import io.kq.system.driver.ClientProfile;
import io.kq.system.driver.Clients;
import io.kq.system.driver.Plan;
import io.kq.system.faults.KafkaClients;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of a release are upgraded one by one under load. It needs a build of the release, so
 * it is not named like a test: {@code system-tests/release/rolling-upgrade.sh} runs it.
 */
class RollingUpgradeScenario {

    /** A topic and a group that only the release's client uses. */
    private static final String OLD_CLIENT = "old-client";

    /** A topic and a group that move from the release's client to Kafka's and back. */
    private static final String MOVING = "moving";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Path release =
            Path.of(
                    Objects.requireNonNull(
                            System.getProperty("kq.release.home"),
                            "-Dkq.release.home must name the release's distribution"));

    private final boolean releaseHasQueues =
            !List.of("0.1.0", "0.2.0").contains(System.getProperty("kq.release.version", ""));

    /** One for each client, each with its own topic, group and history. */
    private final List<ClusterUnderLoad> loads = new ArrayList<>();

    private Cluster cluster;
    private Shell shell;
    private TieredQueue queue;

    /** The level of the cluster that the release bootstraps. */
    private int releasedLevel;

    @BeforeEach
    void startTheRelease() throws IOException {
        System.out.println("logs and histories, kept on failure: " + directory);
        Map<String, String> settings =
                releaseHasQueues ? TieredQueue.nodeSettings(directory.resolve("bucket")) : Map.of();
        cluster = Cluster.prepare(directory.resolve("cluster"), 3, settings);
        shell = Shell.in(directory).against(cluster);
        queue = new TieredQueue(EmbeddedCli.against(cluster), command -> ok(released(command)));
        cluster.nodes().forEach(node -> node.useDistribution(release));
        cluster.startDeadNodes();
        String[] clients = System.getProperty("kq.clients", "grpc").split(",", -1);
        // At full pace, three workloads leave a starting node too little of two processors.
        ClientProfile pace = ClientProfile.PLAIN.withSlowdown(clients.length);
        for (String client : clients) {
            Path files = Files.createDirectory(directory.resolve(client));
            Plan plan = ClusterUnderLoad.planFor(cluster).withTopic(client).withProfile(pace);
            Plan paced = plan.withPause(pace.paced(plan.pause()));
            loads.add(new ClusterUnderLoad(files, cluster, paced, named(client)));
        }
        loads.forEach(ClusterUnderLoad::start);
    }

    @AfterEach
    void stop() {
        try {
            loads.forEach(ClusterUnderLoad::close);
        } finally {
            cluster.close();
        }
    }

    @Test
    void clusterIsUpgradedNodeByNodeAndLosesNothing() throws IOException {
        releasedLevel = possibleUpgrade().before();
        assertThat(releasedLevel).isLessThan(FeatureLevel.METADATA_LATEST);
        createTopic(OLD_CLIENT);
        createTopic(MOVING);
        useReleasedClient(MOVING, "under-the-release");
        useQueue("under-the-release");
        roll();
        ClassicConsumer kafka = new ClassicConsumer(cluster.bootstrap(), MOVING, MOVING);
        if (releasedLevel < FeatureLevel.METADATA_KAFKA) {
            assertThatThrownBy(kafka::resume)
                    .as("a classic group, while a node may still go back to the release")
                    .isInstanceOf(UnsupportedVersionException.class);
        }
        finishUpgrade();
        produce(MOVING, "for-kafka");
        assertThat(kafka.resume()).containsExactly("for-kafka");
        kill(loads.get(0).controller());
        useReleasedClient(OLD_CLIENT, "after-the-upgrade");
        useReleasedClient(MOVING, "after-kafka");
        useQueue("after-the-upgrade");
        loads.forEach(ClusterUnderLoad::finish);
        for (ClusterUnderLoad load : loads) {
            load.checkHistory();
        }
    }

    private MetadataUpgrade possibleUpgrade() {
        return loads.get(0).admin().upgradeMetadata(true).join();
    }

    private void useQueue(String stage) {
        if (releaseHasQueues) {
            queue.work(stage);
        }
    }

    /** The names are those of {@code system-tests/fault-run.sh}. */
    private static Clients named(String client) {
        return client.equals("grpc")
                ? Clients.GRPC
                : KafkaClients.valueOf(client.replace("kafka-", "").toUpperCase(Locale.ROOT));
    }

    private void roll() {
        Path current = Distribution.home();
        restartFrom(cluster.node(0), current);
        useQueue("on-the-first-upgraded-node");
        // Until the last step a node may go back: the release must read what this version wrote.
        restartFrom(cluster.node(0), release);
        useQueue("after-the-rollback");
        restartFrom(cluster.node(0), current);
        restartFrom(cluster.node(1), current);
        // An upgraded controller leads while this node of the release is down, and when it returns.
        kill(cluster.node(2));
        useReleasedClient(OLD_CLIENT, "mixed-versions");
        useQueue("with-mixed-versions");
        // Embedded, because a cold JVM beside this load can use up the doctor's time limit.
        Ran doctor = EmbeddedCli.against(cluster).run(List.of("doctor"), "");
        assertThat(doctor.out()).contains("Nodes run different versions");
        assertThat(possibleUpgrade().after())
                .as("the metadata version that is possible beside a node of the release")
                .isEqualTo(releasedLevel);
        restartFrom(cluster.node(2), current);
    }

    private void restartFrom(NodeProcess node, Path distribution) {
        loads.forEach(load -> load.begin("restart", node));
        assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
        node.useDistribution(distribution);
        node.start();
        node.awaitReady();
        assertThat(ProcessHandle.of(node.pid()).flatMap(process -> process.info().commandLine()))
                .hasValueSatisfying(line -> assertThat(line).contains(distribution + "/lib"));
        loads.forEach(load -> load.tookEffect("runs " + distribution));
        loads.forEach(ClusterUnderLoad::awaitHealed);
    }

    private void kill(NodeProcess node) {
        loads.forEach(load -> load.begin("kill -9", node));
        node.kill();
        loads.forEach(load -> load.awaitFailover(node));
        loads.forEach(load -> load.tookEffect("the others lead all partitions"));
        node.start();
        loads.forEach(ClusterUnderLoad::awaitHealed);
    }

    private void finishUpgrade() {
        assertThat(possibleUpgrade().before())
                .as("the metadata version, which only the operator raises")
                .isEqualTo(releasedLevel);
        System.out.print(ok("kq cluster upgrade --no-input"));
        eventually(
                "the metadata version is the latest",
                () -> possibleUpgrade().before() == FeatureLevel.METADATA_LATEST);
    }

    /** With one partition, so that a group that has read a record has an offset for all of it. */
    private void createTopic(String topic) {
        ok(released("topics --create --partitions 1 --replication-factor 3 --topic " + topic));
    }

    private void produce(String topic, String value) {
        ok("echo " + value + " | " + released("produce --topic " + topic));
    }

    /**
     * The release's own client library writes, reads and commits, in a group named as the topic.
     */
    private void useReleasedClient(String topic, String value) {
        produce(topic, value);
        String consume =
                "consume --topic " + topic + " --group " + topic + " --from-beginning --until-end";
        assertThat(ok(released(consume)).lines()).containsExactly(value);
    }

    /** Beside the workloads and another job, a new JVM can need longer than the default timeout. */
    private String released(String arguments) {
        return "'" + release.resolve("bin/kq") + "' " + arguments + " --request-timeout 30s";
    }

    private String ok(String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as("%s%n%s", line, ran.err()).isZero();
        return ran.out();
    }
}
