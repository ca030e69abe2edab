package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TopicDescription;
import io.kq.metadata.raft.RaftDisk;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Voter 0 is restored from an older copy, voter 1 is behind, and only voter 2 has a topic. */
@Tag("slow")
class RolledBackVoterIT {

    private static final Duration BOUND = Duration.ofSeconds(90);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static Cluster cluster;
    private static String clusterId;

    @BeforeAll
    static void prepareVolumes() {
        cluster = Cluster.prepare(directory.resolve("cluster"), 3);
        cluster.startInJvmExcept(0, 2);

        cluster.node(0).kill();
        save(0);
        start(0);
        cluster.node(1).stop();
        try (KqAdmin admin = admin(2)) {
            clusterId = admin.describeCluster().join().clusterId();
            admin.createTopic(
                            new NewTopic("late", 0, 0, List.of(List.of(2)), Map.of(), false, false))
                    .join();
        }
        // The restart is a mark that voter 1 has missed, whatever the timing.
        cluster.node(0).kill();
        start(0);
        cluster.node(0).kill();
        cluster.node(2).kill();
        save(1);
        save(2);
    }

    private static void save(int id) {
        FileTrees.copy(cluster.node(id).dataDirectory(), directory.resolve("copy-" + id));
    }

    @BeforeEach
    void rollBack() {
        for (NodeProcess node : cluster.nodes()) {
            FileTrees.delete(node.dataDirectory());
            FileTrees.copy(directory.resolve("copy-" + node.id()), node.dataDirectory());
        }
        int earlier = cluster.node(0).log().length();

        // A process, because a test sends it SIGTERM while it waits.
        cluster.node(0).start();
        cluster.node(1).startInJvm();
        eventually(
                "voter 0 waits",
                BOUND,
                () -> cluster.node(0).log().substring(earlier).contains("VOLUME_ROLLED_BACK"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @AfterAll
    static void stopAfterFailedPreparation() {
        cluster.close();
    }

    @Test
    void itWaitsForTheCompleteVoterAndCatchesUp() {
        start(2);
        cluster.nodes().forEach(NodeProcess::awaitReady);
        cluster.node(2).kill();

        assertThat(topics(0)).containsExactly("late");
    }

    @Test
    void afterAnOverrideTheCompleteVoterKeepsItsDataAndRefusesToStart() throws IOException {
        cluster.node(0).stop();
        cluster.node(0).startInJvm(Map.of("metadata.allow.rollback", "true"));
        cluster.node(0).awaitReady();
        cluster.node(1).awaitReady();
        assertThat(topics(0)).isEmpty();

        NodeProcess complete = cluster.node(2);
        complete.start();

        assertThat(complete.awaitEnd()).isEqualTo(1);
        assertThat(complete.errors()).contains("[METADATA_DIVERGED]", "replace-voter 2");
        Path raft = complete.dataDirectory().resolve("raft");
        assertThat(RaftDisk.metadata(raft, clusterId).topic("late")).isPresent();
    }

    private static void start(int id) {
        cluster.node(id).start();
        cluster.node(id).awaitReady();
    }

    private static KqAdmin admin(int node) {
        return KqAdmin.open(ClientConfig.of(cluster.node(node).address()));
    }

    private List<String> topics(int node) {
        try (KqAdmin admin = admin(node)) {
            return admin.listTopics().join().stream().map(TopicDescription::name).toList();
        }
    }
}
