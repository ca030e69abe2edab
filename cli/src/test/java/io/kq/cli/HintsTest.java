package io.kq.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HintsTest {

    private static final long ALIVE = ProcessHandle.current().pid();
    private static final long DEAD = Integer.MAX_VALUE;

    @TempDir private Path directory;

    private Path devCluster(long... pids) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int id = 0; id < pids.length; id++) {
            text.append("node." + id + ".pid=" + pids[id] + "\n");
            text.append("node." + id + ".listeners=127.0.0.1:" + (9092 + 10 * id) + "\n");
        }
        return Files.writeString(directory.resolve("dev.properties"), text);
    }

    private List<String> hintsAfterTrying(String address) {
        CommandFailure failure =
                Explanation.of(
                        new RejectedException(
                                ErrorCode.UNREACHABLE,
                                "no broker answered.",
                                true,
                                Map.of(address, "connection refused (3 tries, 4.0 s)")));
        Hints.nameRunningNodes(failure, directory);
        return failure.nextSteps();
    }

    @Test
    void namesTheDevNodesThatStillRun() throws IOException {
        devCluster(DEAD, ALIVE, ALIVE);

        assertThat(hintsAfterTrying("localhost:9092"))
                .containsExactly(
                        "add -b 127.0.0.1:9102,127.0.0.1:9112 (the running nodes of "
                                + directory
                                + ")");
    }

    @Test
    void suggestsKqDevIfNoOtherNodeRuns() throws IOException {
        assertThat(hintsAfterTrying("localhost:9092"))
                .singleElement()
                .asString()
                .startsWith("kq dev");
        devCluster(ALIVE, DEAD);
        assertThat(hintsAfterTrying("localhost:9092"))
                .singleElement()
                .asString()
                .startsWith("kq dev");
    }

    @Test
    void ignoresProcessIdsThatWereReused() throws IOException {
        Files.setLastModifiedTime(devCluster(ALIVE, ALIVE), FileTime.fromMillis(1_000));

        assertThat(hintsAfterTrying("localhost:9092"))
                .singleElement()
                .asString()
                .startsWith("kq dev");
    }
}
