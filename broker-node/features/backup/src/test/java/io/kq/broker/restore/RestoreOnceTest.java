package io.kq.broker.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same command runs before every start of every node. */
class RestoreOnceTest {

    private final LostCluster lost;
    private final List<Integer> restored = new ArrayList<>();
    private String running = "";
    private long heartbeat = 1;

    RestoreOnceTest(@TempDir Path directory) throws IOException {
        this.lost = new LostCluster(directory);
    }

    /** While a node waits, node 0 restores the cluster, or the restored cluster runs. */
    private void meanwhile(String lostId) {
        if (lost.store.keys().contains("owners/" + lostId + "/claim")) {
            start(0, lostId);
        } else if (!running.isEmpty()) {
            lost.store.overwrite("heartbeat", (running + " " + ++heartbeat + "\n").getBytes(UTF_8));
        }
    }

    private void start(int nodeId, String lostId) {
        PrintStream out = new PrintStream(lost.output, true, UTF_8);
        var outside =
                new RestoreCommand.Surroundings(
                        out,
                        out,
                        false,
                        Clock.system(),
                        RandomSource.seeded(1),
                        duration -> meanwhile(lostId));
        new RestoreOnce(lost.node(nodeId), Optional.of(lost.store), outside)
                .run(
                        lostId,
                        () -> {
                            lost.run(nodeId, LostCluster.EXECUTE);
                            restored.add(nodeId);
                        });
    }

    private void loseDisk(int nodeId) throws IOException {
        Files.move(
                lost.node(nodeId).firstDirectory(),
                Files.createTempDirectory(lost.directory, "lost").resolve("disk"));
    }

    private String restoreAndRun() {
        start(1, "old");
        String successor = lost.clusterOf(0);
        lost.store.overwrite("owners/" + successor + "/claim", new byte[1]);
        running = successor;
        meanwhile("old");
        return successor;
    }

    @Test
    void neitherARestartNorANewDiskRestoresAgain() throws IOException {
        assertThat(restoreAndRun()).isEqualTo(lost.clusterOf(1));

        start(0, "old");
        start(1, "old");
        loseDisk(0);
        start(0, "old");

        assertThat(restored).containsExactly(0, 1);
    }

    @Test
    void anInterruptedRestoreArrivesAtTheSameCluster() throws IOException {
        start(1, "old");
        loseDisk(0);

        start(0, "old");

        assertThat(lost.clusterOf(0)).isEqualTo(lost.clusterOf(1));
    }

    @Test
    void afterASecondLossNoNodeJoinsTheFirstSuccessor() throws IOException {
        String first = restoreAndRun();
        loseDisk(0);
        loseDisk(1);

        running = "";
        assertThatThrownBy(() -> start(0, "old")).hasMessageContaining("restored as " + first);
        assertThatThrownBy(() -> start(1, "old")).hasMessageContaining("restored as " + first);
        start(1, first);

        assertThat(lost.clusterOf(1)).isEqualTo(lost.clusterOf(0)).isNotEqualTo(first);
    }

    @Test
    void aWrongIdIsRefusedWithTheRightOne() {
        assertThatThrownBy(() -> start(1, "typo")).hasMessageContaining("cluster old, not of typo");
        assertThat(restored).isEmpty();
    }
}
