package io.kq.system.faults;

import static io.kq.runtime.Eventually.eventually;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka's Java client produces, consumes and commits in a classic group while the group's
 * coordinator is killed and a node freezes. {@code system-tests/fault-run.sh} runs the other faults
 * and group protocols.
 */
@Tag("slow")
@Timeout(400)
class KafkaFaultsIT {

    @TempDir private Path directory;

    @Test
    void theHistoryIsValidThroughAKillAndAPause() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 3);
                ClusterUnderLoad load =
                        new ClusterUnderLoad(
                                directory,
                                cluster,
                                ClusterUnderLoad.planFor(cluster).withPause(Duration.ofMillis(100)),
                                KafkaClients.COOPERATIVE)) {
            load.start();
            kill(load, coordinator(load));
            pause(load, coordinator(load));
            load.checkHistory();
        }
    }

    private static NodeProcess coordinator(ClusterUnderLoad load) {
        return load.cluster()
                .node(load.admin().describeGroup("faults").join().listing().coordinatorId());
    }

    private static void kill(ClusterUnderLoad load, NodeProcess node) {
        load.begin("kill -9", node);
        node.kill();
        load.awaitFailover(node);
        load.tookEffect("the others lead all partitions");
        node.start();
        load.awaitHealed();
    }

    private static void pause(ClusterUnderLoad load, NodeProcess node) {
        load.begin("SIGSTOP", node);
        node.pause();
        eventually("the node is stopped", node::isPaused);
        load.awaitFailover(node);
        load.tookEffect("the others lead all partitions");
        node.resume();
        load.awaitHealed();
    }
}
