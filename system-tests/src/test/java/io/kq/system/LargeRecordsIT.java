package io.kq.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Cluster;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records far above 4 MiB, through the command line and its Java client, on default heaps. */
@Tag("rotation")
class LargeRecordsIT {

    @TempDir private Path directory;

    private static String output(Shell shell, String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out();
    }

    private static void errorsNameTheLimitThatApplies(Shell shell) {
        assertThat(shell.run("kq produce --topic large < sent").err())
                .contains(
                        "the producer's buffer (buffer.memory)",
                        "--producer-property buffer.memory=");
        output(shell, "kq topics --create --topic usual --partitions 1");
        Ran compressed =
                shell.run(
                        "head -c 6000000 sent | kq produce --topic usual --compression-codec zstd");
        assertThat(compressed.err())
                .contains("a request to topic 'usual', before compression", "at most 50MiB");
    }

    @Test
    void recordNearTheLimitIsProducedReplicatedAndConsumed() {
        try (Cluster cluster = Cluster.start(directory.resolve("cluster"), 3)) {
            Shell shell = Shell.in(directory).against(cluster);
            output(
                    shell,
                    "kq topics --create --topic large --replica-assignment 0:1:2 --config"
                            + " max.message.bytes=50MiB --config min.insync.replicas=3");
            output(
                    shell,
                    "{ head -c 39000000 /dev/urandom | base64 | tr -d '\\n"
                            + "'; printf '\\n"
                            + "small\\n"
                            + "'; } > sent");

            output(
                    shell,
                    "kq produce --topic large --producer-property buffer.memory=67108864 < sent");
            output(
                    shell,
                    "kq consume --topic large --from-beginning --max-messages 2 | cmp - sent");
            errorsNameTheLimitThatApplies(shell);
            cluster.node(0).kill();

            output(
                    shell,
                    "kq consume --topic large --from-beginning --max-messages 2 | cmp - sent");
            assertThat(output(shell, "kq topics --describe --topic large"))
                    .contains("max.message.bytes=52428800");
        }
    }
}
