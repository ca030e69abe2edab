package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.partition.files.SeenMetadataFile;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.NewTopic;
import io.kq.client.group.GroupOffset;
import io.kq.metadata.raft.RaftDisk;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The voters go back to one instant, and some other volume does not. No topic has changed since.
 */
@Tag("slow")
class RolledBackQuorumIT {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** After a crash. Only a committed offset would be lost. */
    @ParameterizedTest
    @CsvSource({"3, metadata.dir", "1, data.dirs"})
    void theNodesRefuseUntilTheNewerVolumesAreBack(int nodeCount, String setting)
            throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, nodeCount);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()))) {
            List<NodeProcess> nodes = cluster.nodes();
            for (NodeProcess node : nodes) {
                String others = setting.equals("data.dirs") ? "," + node.dataDirectory() : "";
                node.set(setting, volume(node, "raft") + others);
            }
            cluster.startDeadNodes();
            String clusterId = clusterId(cluster);
            admin.createTopic(NewTopic.of(PARTITION.topic(), 1)).join();
            commit(admin, 1);

            snapshot(nodes);
            commit(admin, 2);
            long newest = 0;
            for (NodeProcess node : nodes) {
                newest = Math.max(newest, lastSequence(volume(node, "snapshot"), clusterId));
            }
            for (NodeProcess node : nodes) {
                awaitSavedAfter(newest, node, clusterId);
            }
            nodes.forEach(NodeProcess::kill);
            replaceRaftVolumes(nodes, "snapshot", "newer");

            assertRefused(nodes);

            replaceRaftVolumes(nodes, "newer", "older");
            cluster.startDeadNodes();
            assertThat(admin.describeGroup("billing").join().offsets().get(PARTITION))
                    .extracting(GroupDescription.Offset::offset)
                    .isEqualTo(2L);
        }
    }

    /** The restored voter never reaches the broker's term, so the broker gets no batch from it. */
    @Test
    void aRunningBrokerExitsWhenItsOnlyVoterIsRestored() throws IOException {
        try (Cluster cluster = Cluster.prepare(directory, 2)) {
            NodeProcess voter = cluster.node(0);
            NodeProcess broker = cluster.node(1);
            cluster.startDeadNodes();
            String clusterId = clusterId(cluster);
            voter.kill();
            FileTrees.copy(voter.dataDirectory(), volume(voter, "snapshot"));
            for (int restart = 0; restart < 2; restart++) {
                long sequence = lastSequence(voter.dataDirectory(), clusterId);
                cluster.startDeadNodes();
                awaitSavedAfter(sequence, broker, clusterId);
                voter.kill();
            }
            FileTrees.delete(voter.dataDirectory());
            FileTrees.copy(volume(voter, "snapshot"), voter.dataDirectory());
            assertThat(broker.isAlive()).isTrue();

            voter.start();

            assertThat(broker.awaitEnd()).isEqualTo(1);
            assertThat(broker.errors()).contains("[METADATA_ROLLED_BACK]");
        }
    }

    private static Path volume(NodeProcess node, String name) {
        return node.dataDirectory().resolveSibling(name);
    }

    private static String clusterId(Cluster cluster) {
        try (KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()))) {
            return admin.describeCluster().join().clusterId();
        }
    }

    private static void commit(KqAdmin admin, long offset) {
        eventually(
                "the commit",
                () -> {
                    admin.setGroupOffsets(
                                    "billing", Map.of(PARTITION, GroupOffset.of(offset)), false)
                            .get();
                    return true;
                });
    }

    private static void snapshot(List<NodeProcess> nodes) {
        nodes.forEach(NodeProcess::pause);
        try {
            eventually("the nodes freeze", () -> nodes.stream().allMatch(NodeProcess::isPaused));
            nodes.forEach(node -> FileTrees.copy(volume(node, "raft"), volume(node, "snapshot")));
        } finally {
            nodes.forEach(NodeProcess::resume);
        }
    }

    private static long lastSequence(Path volume, String clusterId) throws IOException {
        return RaftDisk.metadata(volume.resolve("raft"), clusterId).cluster().lastBatchSequence();
    }

    private static void awaitSavedAfter(long sequence, NodeProcess node, String clusterId) {
        SeenMetadataFile file = new SeenMetadataFile(node.dataDirectory(), clusterId);
        eventually(
                "node " + node.id() + " saves a position after " + sequence,
                () -> file.read().filter(seen -> seen.sequence() > sequence).isPresent());
    }

    private static void replaceRaftVolumes(List<NodeProcess> nodes, String with, String aside)
            throws IOException {
        for (NodeProcess node : nodes) {
            Files.move(volume(node, "raft"), volume(node, aside));
            Files.move(volume(node, with), volume(node, "raft"));
        }
    }

    /** Once a majority has refused, the rest may wait for a quorum for ever. */
    private static void assertRefused(List<NodeProcess> nodes) {
        nodes.forEach(NodeProcess::start);
        eventually(
                "most nodes end",
                () -> nodes.stream().filter(node -> !node.isAlive()).count() > nodes.size() / 2);
        for (NodeProcess node : nodes) {
            assertThat(node.output()).as("the ready line").isEmpty();
            if (node.isAlive()) {
                node.kill();
            } else {
                assertThat(node.errors()).contains("[METADATA_ROLLED_BACK]");
            }
        }
    }
}
