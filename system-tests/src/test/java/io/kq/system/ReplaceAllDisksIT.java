package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.ClusterDescription.Health;
import io.kq.runtime.RandomSource;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.ClusterUnderLoad;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.IdleGroups;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replaces the disks of all three voters back to back under traffic, then kills a node. The seed
 * picks the order and the victim; {@code -Dkq.runs=20} runs 20 seeds, from {@code -Dkq.seed} on.
 */
@Tag("slow")
class ReplaceAllDisksIT {

    static LongStream seeds() {
        long first = Long.getLong("kq.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("kq.runs", 1));
    }

    @ParameterizedTest(name = "-Dkq.seed={0}")
    @MethodSource("seeds")
    void keepsEveryRecordAndOffset(
            long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        RandomSource random = RandomSource.seeded(seed);
        try (Cluster cluster = Cluster.start(directory, 3)) {
            try (ClusterUnderLoad load =
                    new ClusterUnderLoad(
                            directory,
                            cluster,
                            ClusterUnderLoad.lightPlanFor(cluster, Optional.empty()))) {
                load.start();
                IdleGroups.commit(load);
                List<NodeProcess> left = new ArrayList<>(cluster.nodes());
                while (!left.isEmpty()) {
                    replaceDisk(left.remove(random.nextInt(left.size())));
                }
                NodeProcess victim = cluster.node(random.nextInt(3));
                victim.kill();
                load.awaitFailover(victim);
                load.awaitProgress();
                IdleGroups.assertKept(load);
                load.finishUntrimmed();

                // A replaced voter is one after a restart too.
                victim.start();
                assertThat(victim.awaitReady().errors()).doesNotContain("[VOTER_DISK_LOST]");
                assertThat(EmbeddedCli.against(victim.address()).output("topics", "--list"))
                        .contains(load.plan().topic());
                load.checkHistory();
            }
        }
    }

    /** Waits for the replicas first, so that the next disk goes the moment the call returns. */
    private static void replaceDisk(NodeProcess node) {
        node.kill();
        FileTrees.delete(node.dataDirectory());
        node.start();
        assertThat(node.awaitReady().errors())
                .contains(
                        "[VOTER_DISK_LOST]",
                        "has lost its metadata quorum vote",
                        "kq cluster replace-voter " + node.id());
        try (KqAdmin onNode = KqAdmin.open(ClientConfig.of(node.address()))) {
            eventually(
                    "node " + node.id() + " is in every ISR",
                    TIMEOUT,
                    () -> isFullyReplicated(onNode.health().get()));
            eventually(
                    "voter " + node.id() + " is replaced",
                    TIMEOUT,
                    () -> onNode.replaceVoter(node.id()).get() != null);
        }
    }

    private static boolean isFullyReplicated(Health health) {
        return health.partitionCount() > 0
                && health.underReplicatedCount() == 0
                && health.offlineCount() == 0;
    }
}
