package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ClusterDescription.Voter;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.IdleGroups;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Voters start with their data at other addresses. */
@Tag("slow")
class MovedVotersIT {

    private static final String NEW_HOST = "127.0.0.2";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** Listen where the original cluster would. */
    private final List<ServerSocketChannel> oldPorts = new ArrayList<>();

    @AfterEach
    void closeOldPorts() throws IOException {
        for (ServerSocketChannel port : oldPorts) {
            port.close();
        }
    }

    @Test
    void wholeClusterMovesAndNeverDialsItsOldAddresses() throws Exception {
        try (Cluster cluster = Cluster.start(directory, 4);
                ClusterUnderLoad load =
                        new ClusterUnderLoad(
                                directory,
                                cluster,
                                ClusterUnderLoad.lightPlanFor(cluster, Optional.empty()))) {
            ClientConfig client = ClientConfig.of(cluster.bootstrap());
            String clusterId = clusterId(client);
            load.start();
            IdleGroups.commit(load);
            load.suspend();
            cluster.nodes().forEach(NodeProcess::kill);
            List<NodeProcess> voters = cluster.nodes().subList(0, 3);
            for (NodeProcess voter : voters) {
                listenAt(voter, "metadata.listener");
                listenAt(voter, "node.listener");
            }
            List<Addresses> moved = cluster.nodes().stream().map(node -> Addresses.next()).toList();
            String peers =
                    voters.stream()
                            .map(voter -> voter.id() + "@" + moved.get(voter.id()).node())
                            .collect(Collectors.joining(","));

            // Voter 2 comes late, so the others run for a while with only its old address on disk.
            List<NodeProcess> first = List.of(cluster.node(0), cluster.node(1), cluster.node(3));
            cluster.node(0).start(moved.get(0).settings(peers));
            cluster.node(1).start(moved.get(1).settings(peers));
            cluster.node(3).startInJvm(moved.get(3).settings(peers));
            first.forEach(NodeProcess::awaitReady);
            cluster.node(0).kill();
            cluster.node(0).startInJvm(moved.get(0).settings(peers));
            cluster.node(0).awaitReady();
            cluster.node(2).startInJvm(moved.get(2).settings(peers));
            cluster.node(2).awaitReady();
            awaitHealthy(client, moved.subList(0, 3).stream().map(Addresses::raft).toList());

            cluster.node(1).kill();
            load.resume();
            load.awaitFailover(cluster.node(1));
            load.awaitProgress();
            IdleGroups.assertKept(load);
            load.finishUntrimmed();
            assertThat(clusterId(client)).isEqualTo(clusterId);
            // Before the quorum is gone, or it and the last voter would each wait out
            // drain.timeout.
            cluster.node(3).stop();
            load.checkHistory();
            for (ServerSocketChannel port : oldPorts) {
                assertThat(port.accept()).as("connection to " + port.getLocalAddress()).isNull();
            }
        }
    }

    @Test
    void oneVoterMovesWhileTheOthersRunButACopyOfItIsRefused() throws Exception {
        try (Cluster cluster = Cluster.prepare(directory.resolve("cluster"), 3);
                Cluster spare = Cluster.prepare(directory.resolve("spare"), 1)) {
            cluster.startInJvmExcept(0, 1);
            ClientConfig client = ClientConfig.of(cluster.bootstrap());
            Addresses moved = Addresses.next();
            String peers =
                    "0@"
                            + moved.node()
                            + ",1@"
                            + setting(cluster.node(1), "node.listener")
                            + ",2@"
                            + setting(cluster.node(2), "node.listener");
            NodeProcess mover = cluster.node(0);
            mover.pause();
            eventually("node 0 is paused", mover::isPaused);
            FileTrees.copy(mover.dataDirectory(), spare.node(0).dataDirectory());
            mover.resume();
            spare.node(0).start(moved.settings(peers));
            assertThat(spare.node(0).awaitEnd()).isEqualTo(1);
            assertThat(spare.node(0).errors())
                    .contains("[NODE_ID_IN_USE]", "voter 0 is still running");

            try (ClusterUnderLoad load =
                    new ClusterUnderLoad(
                            directory,
                            cluster,
                            ClusterUnderLoad.lightPlanFor(cluster, Optional.empty()))) {
                load.start();
                IdleGroups.commit(load);
                mover.stop();
                mover.startInJvm(moved.settings(peers));
                mover.awaitReady();
                awaitHealthy(
                        client,
                        List.of(
                                moved.raft(),
                                setting(cluster.node(1), "metadata.listener"),
                                setting(cluster.node(2), "metadata.listener")));
                cluster.node(1).kill();
                load.awaitFailover(cluster.node(1));
                load.awaitProgress();
                IdleGroups.assertKept(load);
                load.finishUntrimmed();
                load.checkHistory();
            }
        }
    }

    /** A node's Raft port and node port on the new host. */
    private record Addresses(String raft, String node) {

        static Addresses next() {
            return new Addresses(
                    NEW_HOST + ":" + FreePorts.next(), NEW_HOST + ":" + FreePorts.next());
        }

        Map<String, String> settings(String peers) {
            return Map.of(
                    "metadata.listener", raft,
                    "node.listener", node,
                    "advertised.node.listener", node,
                    "metadata.peers", peers);
        }
    }

    private void listenAt(NodeProcess node, String listener) throws IOException {
        String[] address = setting(node, listener).split(":", -1);
        ServerSocketChannel port = ServerSocketChannel.open();
        oldPorts.add(port);
        port.bind(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
        port.configureBlocking(false);
    }

    private static String setting(NodeProcess node, String key) {
        return Objects.requireNonNull(node.setting(key));
    }

    private static String clusterId(ClientConfig client) throws Exception {
        try (KqAdmin admin = KqAdmin.open(client)) {
            return admin.describeCluster().get().clusterId();
        }
    }

    private static void awaitHealthy(ClientConfig client, List<String> raftAddresses) {
        try (KqAdmin admin = KqAdmin.open(client)) {
            eventually(
                    "the voters are up at " + raftAddresses,
                    TIMEOUT,
                    () ->
                            admin.describeQuorum().get().voters().stream()
                                    .filter(Voter::up)
                                    .map(Voter::address)
                                    .toList()
                                    .equals(raftAddresses));
            eventually("the cluster is healthy", TIMEOUT, () -> admin.health().get().healthy());
        }
    }
}
