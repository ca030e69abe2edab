package io.kq.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreeNodesIT {

    @Test
    void recordsOutliveOneNodeAndThenAll() throws Exception {
        try (EmbeddedKq kq = EmbeddedKq.builder().nodes(3).topic("t", 1).start()) {
            Clients.send(kq, "t", "all");
            kq.stopNode(0);
            Clients.send(kq, "t", "without 0");
            kq.startNodes(0);
            kq.restartNode(1);

            for (int node = 0; node < kq.nodeCount(); node++) {
                kq.stopNode(node);
            }
            assertThatIllegalStateException()
                    .isThrownBy(() -> kq.startNodes(2))
                    .withMessageContaining("without a majority of the voters [0, 1, 2]");
            failWhileAnotherNodeWaits(kq);
            kq.startNodes(0, 1, 2);

            assertThat(Clients.read(kq, "t", "g", 2)).containsExactly("all", "without 0");
        }
        ProcessState.awaitNoMore("threads", List.of(), ThreeNodesIT::nodeThreads);
    }

    /** Node 0 would wait for a second voter for ever. */
    private static void failWhileAnotherNodeWaits(EmbeddedKq kq) throws Exception {
        Path data = kq.dataDirectory(1);
        Path aside = Files.move(data, data.resolveSibling("aside"));
        Files.createFile(data);
        assertThatIllegalStateException()
                .isThrownBy(() -> kq.startNodes(0, 1))
                .withMessageContaining("DATA_DIRECTORY_UNUSABLE");
        assertThat(kq.isRunning(0)).isFalse();
        Files.delete(data);
        Files.move(aside, data);
    }

    private static List<Thread> nodeThreads() {
        return ProcessState.threads().stream()
                .filter(thread -> NodeClasses.shared().equals(thread.getContextClassLoader()))
                .toList();
    }
}
