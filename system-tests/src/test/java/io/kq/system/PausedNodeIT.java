package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rotation")
class PausedNodeIT {

    /** Longer than the three seconds after which Ratis makes a paused leader step down. */
    private static final int PAUSE_MILLIS = 5_000;

    @Test
    void aSingleVoterKeepsLeadingAfterAPause(@TempDir Path directory) throws Exception {
        try (Cluster cluster = Cluster.start(directory, 1);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            NodeProcess node = cluster.node(0);
            long epoch = quorumEpoch(admin);

            node.pause();
            eventually("stopped", node::isPaused);
            ListTopicsOptions waiting = new ListTopicsOptions().timeoutMs(PAUSE_MILLIS);
            assertThatThrownBy(() -> admin.listTopics(waiting).names().get())
                    .hasCauseInstanceOf(TimeoutException.class);
            node.resume();
            eventually("noticed", () -> node.log().contains("Controller was paused"));
            admin.createTopics(List.of(new NewTopic("after", 1, (short) 1))).all().get();

            assertThat(quorumEpoch(admin)).isEqualTo(epoch);
        }
    }

    private static long quorumEpoch(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeMetadataQuorum().quorumInfo().get().leaderEpoch();
    }
}
