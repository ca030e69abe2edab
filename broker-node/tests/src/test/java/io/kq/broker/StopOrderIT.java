package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.runtime.LiveLoops;
import io.kq.runtime.NodeWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StopOrderIT {

    /** A timer that calls another node on closed sockets throws, and that halts the process. */
    @Test
    void noEventLoopOutlivesTheSocketsAndExecutors(@TempDir Path directory) {
        LiveLoops loops = new LiveLoops();
        List<List<String>> seen = new ArrayList<>();
        StopSequence stop = new StopSequence();
        stop.add(Stage.REST, "first of all", () -> seen.add(loops.after(Duration.ofSeconds(10))));
        NodeWatch watch = new NodeWatch();
        try {
            Node.start(
                    InJvmNode.config(directory),
                    NodeEnvironment.ofProcess(InJvmNode.HOST, watch),
                    stop);
        } finally {
            stop.run();
            watch.stopped();
        }

        assertThat(seen).containsExactly(List.of());
        assertThat(watch.faults()).isEmpty();
    }
}
