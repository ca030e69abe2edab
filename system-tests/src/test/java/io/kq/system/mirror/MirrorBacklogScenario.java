package io.kq.system.mirror;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.FreePorts;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node copies twice its heap of 256 MiB. {@code system-tests/mirror.sh} runs this. */
class MirrorBacklogScenario {

    private static final String FILL =
            "perf produce --topic backlog --num-records 1024 --record-size 524288";

    private final String adminListener = "127.0.0.1:" + FreePorts.next();

    @TempDir private Path directory;

    @Test
    void aBacklogIsThrottledShowsAsLagAndFitsTheHeap() throws IOException {
        Map<String, String> settings =
                Map.of("mirror.config.dir", directory.toString(), "admin.listener", adminListener);
        try (Cluster east = Cluster.start(directory.resolve("east"), 1);
                Cluster west = Cluster.prepare(directory.resolve("west"), 1, settings)) {
            west.startDeadNodes();
            EmbeddedCli source = EmbeddedCli.against(east);
            EmbeddedCli kq = EmbeddedCli.against(west);
            source.output("topics", "--create", "--topic", "backlog", "--partitions", "64");
            source.output(FILL.split(" ", -1));
            Files.writeString(
                    directory.resolve("old.properties"), "bootstrap.servers=" + east.bootstrap());

            kq.output("mirror", "create", "old", "--rate", "100KiB");
            Ran behind = kq.run(List.of("mirror", "verify", "old"), "");
            assertThat(behind.exitCode()).isEqualTo(10);
            assertThat(behind.out()).contains("are missing here");
            assertThat(describe(kq).get("lag").getAsLong()).isBetween(900L, 1023L);
            assertThat(describe(kq).get("lagMs").getAsLong()).isPositive();
            eventually("the lag is exported", () -> metric("kq_mirror_lag_records") > 900);
            assertThat(metric("kq_mirror_lag_seconds")).isPositive();

            east.node(0).pause();
            kq.output("mirror", "resume", "old", "--rate", "0");
            kq.output("topics", "--create", "--topic", "local");
            assertThat(kq.run(List.of("produce", "--topic", "local"), "a\n").exitCode())
                    .as("beside a source that does not respond")
                    .isZero();
            east.node(0).resume();

            eventually("the backlog is copied", () -> metric("kq_mirror_lag_records") == 0);
            assertThat(kq.output("mirror", "verify", "old")).contains("equals its source");
            assertThat(west.node(0).log()).doesNotContain("OutOfMemoryError");

            verifyAcrossRestart(east, west);

            kq.output("mirror", "pause", "old");
            source.output(FILL.replace("1024", "256").split(" ", -1));
            kq.output("mirror", "resume", "old", "--rate", "100KiB");
            eventually("a new backlog shows", () -> describe(kq).get("lag").getAsLong() > 100);
            east.node(0).kill();
            JsonObject failover = kq.jsonLines("mirror", "failover", "old", "-o", "jsonl").get(0);
            assertThat(failover.getAsJsonArray("partitions"))
                    .anyMatch(one -> one.getAsJsonObject().get("lag").getAsLong() > 0);
        }
    }

    private static void verifyAcrossRestart(Cluster east, Cluster west) {
        try (KqAdmin admin =
                KqAdmin.open(
                        new ClientConfig(
                                List.of(west.bootstrap()), "test", Duration.ofMinutes(1)))) {
            CompletableFuture<MirrorTask> reading = new CompletableFuture<>();
            CompletableFuture<MirrorTask> result =
                    admin.mirrors()
                            .run(
                                    "old",
                                    new MirrorCommand.Verify(List.of()),
                                    task -> {
                                        if (task.total() > 0) {
                                            reading.complete(task);
                                        }
                                    });
            CompletableFuture.anyOf(reading, result).join();
            east.node(0).kill();
            east.startDeadNodes();
            assertThat(result.join().differences()).isEmpty();
        }
    }

    private static JsonObject describe(EmbeddedCli kq) {
        return kq.jsonLines("mirror", "describe", "old", "-o", "jsonl").get(0);
    }

    private double metric(String name) {
        return Shell.in(directory)
                .run("curl -s http://" + adminListener + "/metrics")
                .out()
                .lines()
                .filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }
}
