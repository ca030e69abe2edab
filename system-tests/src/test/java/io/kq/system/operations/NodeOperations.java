package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.admin.ClusterDescription;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Operations on processes and addresses, which leave the disks alone. */
final class NodeOperations {

    private static final Duration IN_FLIGHT = Duration.ofSeconds(2);

    private final ClusterUnderLoad load;

    NodeOperations(ClusterUnderLoad load) {
        this.load = load;
    }

    void kill(NodeProcess victim) {
        load.begin("kill -9", victim);
        victim.kill();
        failOverAndRestart(victim);
    }

    void restart(NodeProcess victim) {
        load.begin("SIGTERM", victim);
        assertThat(victim.stop()).isEqualTo(NodeProcess.STOPPED);
        failOverAndRestart(victim);
    }

    void pause(NodeProcess victim) {
        load.begin("SIGSTOP", victim);
        victim.pause();
        load.awaitFailover(victim);
        load.tookEffect("the others lead and write all partitions");
        victim.resume();
    }

    void rollingRestart(Roles roles) {
        load.begin("rolling restart");
        for (NodeProcess node : List.of(roles.victim(), roles.second(), roles.third())) {
            load.awaitHealthy();
            assertThat(node.stop()).isEqualTo(NodeProcess.STOPPED);
            node.start();
            node.awaitReady();
        }
        load.tookEffect("each node stopped cleanly");
    }

    void killTwo(Roles roles, Testbed testbed) {
        testbed.kq(
                "topics --create --if-not-exists --partitions 1 --replication-factor 3 -t refused");
        load.begin("kill -9 of two", roles.victim());
        roles.victim().kill();
        roles.second().kill();
        requireNoWrites(testbed.shell());
        roles.second().start();
        failOverAndRestart(roles.victim());
    }

    /** The last node can neither replicate a write nor shrink an ISR. */
    private void requireNoWrites(Shell shell) {
        Host.hold(IN_FLIGHT);
        long before = load.workload().acknowledged();
        Ran write =
                shell.run(
                        "echo refused | kq produce -t refused --request-timeout 5s"
                                + " --producer-property delivery.timeout.ms=8000");
        assertThat(write.exitCode()).as(write.toString()).isNotZero();
        assertThat(load.workload().acknowledged()).as("acknowledged writes").isEqualTo(before);
    }

    void killDuringPause(Roles roles) {
        load.begin("kill -9 while node " + roles.second().id() + " is stopped", roles.victim());
        roles.second().pause();
        eventually("the node is stopped", roles.second()::isPaused);
        roles.victim().kill();
        Host.hold(IN_FLIGHT);
        roles.second().resume();
        load.tookEffect("one node was left");
        roles.victim().start();
    }

    void killAll() {
        load.begin("kill -9 of all");
        load.cluster().nodes().forEach(NodeProcess::kill);
        load.tookEffect("no node runs");
        load.cluster().nodes().forEach(NodeProcess::start);
    }

    private void failOverAndRestart(NodeProcess victim) {
        load.awaitFailover(victim);
        load.tookEffect("the others lead and write all partitions");
        victim.start();
    }

    /** The client ports stay, because the workload's clients must find the cluster again. */
    void movePorts(Roles roles) {
        String clusterId = load.admin().describeCluster().join().clusterId();
        List<String> before = voterAddresses();
        load.begin("move to new ports", roles.victim());
        List.of(roles.victim(), roles.second(), roles.third()).forEach(NodeProcess::stop);
        List<String> peers = new ArrayList<>();
        for (NodeProcess node : load.cluster().nodes()) {
            String nodeListener = "127.0.0.1:" + FreePorts.next();
            node.set("node.listener", nodeListener);
            node.set("advertised.node.listener", nodeListener);
            node.set("metadata.listener", "127.0.0.1:" + FreePorts.next());
            peers.add(node.id() + "@" + nodeListener);
        }
        load.cluster().nodes().forEach(node -> node.set("metadata.peers", String.join(",", peers)));
        load.cluster().startDeadNodes();
        load.awaitWrites();
        assertThat(load.admin().describeCluster().join().clusterId()).isEqualTo(clusterId);
        load.tookEffect("cluster " + clusterId + " left " + before + " and is written at " + peers);
    }

    private List<String> voterAddresses() {
        return load.admin().describeQuorum().join().voters().stream()
                .map(ClusterDescription.Voter::address)
                .toList();
    }
}
