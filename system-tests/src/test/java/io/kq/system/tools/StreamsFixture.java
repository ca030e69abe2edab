package io.kq.system.tools;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.StreamsCounter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The streams groups {@code running} and {@code stopped}, which have processed their input. */
final class StreamsFixture implements AutoCloseable {
    private static final String INPUT = "streams-input";

    private final Cluster cluster;
    private final StreamsCounter running;

    StreamsFixture(Cluster cluster, Path directory) {
        this.cluster = cluster;
        kq("topics create " + INPUT + " -p 1", "");
        kq("produce " + INPUT, "a\nb\nc\n");
        running = start("running", directory);
        try (StreamsCounter stopped = start("stopped", directory)) {
            awaitResults(stopped);
        }
        awaitResults(running);
    }

    private StreamsCounter start(String id, Path directory) {
        kq("topics create " + StreamsCounter.output(id) + " -p 1", "");
        StreamsCounter counter =
                new StreamsCounter(id, INPUT, Map.of("bootstrap.servers", cluster.bootstrap()));
        counter.startInstance(directory.resolve(id));
        return counter;
    }

    private static void awaitResults(StreamsCounter counter) {
        eventually(
                "the input is processed",
                Duration.ofSeconds(90),
                () -> counter.violations(counter.inputValues()).isEmpty());
    }

    private void kq(String line, String input) {
        var ran = EmbeddedCli.against(cluster).run(List.of(line.split(" ", -1)), input);
        assertThat(ran.exitCode()).as("%s", ran).isZero();
    }

    @Override
    public void close() {
        running.close();
    }
}
