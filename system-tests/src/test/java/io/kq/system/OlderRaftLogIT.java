package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import io.kq.client.group.GroupOffset;
import io.kq.metadata.raft.RaftDisk;
import io.kq.protocol.TopicPartition;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A voter comes back with older Raft logs than the running leaders remember it having. */
@Tag("slow")
class OlderRaftLogIT {

    private static final int SHARDS = 4;
    private static final int GROUPS = 16;

    @Test
    void voterRestoredFromAnOlderCopyCatchesUpInIdleShards(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 3);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.node(1).address()))) {
            String clusterId = admin.describeCluster().get().clusterId();
            admin.createTopic(NewTopic.of("t", 1)).get();
            commit(admin, "early");
            NodeProcess restored = cluster.node(0);
            restored.kill();
            Path copy = directory.resolve("copy");
            FileTrees.copy(restored.dataDirectory(), copy);
            // Every shard has elected another leader after this.
            commit(admin, "absent");
            restored.start();
            restored.awaitReady();
            commit(admin, "late");
            awaitSameShards(cluster, clusterId);

            restored.kill();
            FileTrees.delete(restored.dataDirectory());
            FileTrees.copy(copy, restored.dataDirectory());
            restored.start();
            restored.awaitReady();
            awaitSameShards(cluster, clusterId);
        }
    }

    private static void commit(KqAdmin admin, String prefix) {
        Map<TopicPartition, GroupOffset> offsets =
                Map.of(new TopicPartition("t", 0), GroupOffset.of(0));
        for (int i = 0; i < GROUPS; i++) {
            String group = prefix + i;
            eventually(
                    group + " commits",
                    TIMEOUT,
                    () -> {
                        admin.setGroupOffsets(group, offsets, false).get();
                        return true;
                    });
        }
    }

    private static void awaitSameShards(Cluster cluster, String clusterId) {
        eventually(
                "node 0 has every commit on its disk",
                () ->
                        indexes(cluster.node(0), clusterId)
                                .equals(indexes(cluster.node(1), clusterId)));
    }

    private static List<Long> indexes(NodeProcess node, String clusterId) throws IOException {
        List<Long> indexes = new ArrayList<>();
        for (int shard = 0; shard < SHARDS; shard++) {
            indexes.add(
                    RaftDisk.shard(node.dataDirectory().resolve("raft"), clusterId, shard).index());
        }
        return indexes;
    }
}
