package io.kq.system;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.admin.RestorePoint;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.EmbeddedCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore point undoes DeleteRecords, until an operator purges the records. */
@Tag("slow")
class RecordPurgeIT {
    @TempDir Path directory;

    @Test
    void deletedRecordsComeBackUntilTheyArePurged() throws IOException {
        Path store = Files.createDirectory(directory.resolve("store"));
        try (Cluster cluster = start(store);
                KqAdmin admin = KqAdmin.open(ClientConfig.of(cluster.bootstrap()))) {
            EmbeddedCli kq = EmbeddedCli.against(cluster);
            output(kq, "topics create orders -p 1");
            assertThat(kq.run(List.of("produce", "orders"), "a\nb\n").exitCode()).isZero();
            assertThat(kq.run(List.of("topics", "purge", "orders", "--deleted-records"), "").err())
                    .contains("remote.backup.enable is false");
            // So the records are in the oldest point, which is never thinned out.
            String brokers = " --entity-type brokers --entity-default";
            output(kq, "configs alter --add-config remote.backup.enable=true" + brokers);
            eventually("a point", () -> !admin.listRestorePoints().join().isEmpty());
            RestorePoint point = admin.listRestorePoints().join().get(0);
            assertThat(Duration.between(point.takenAt(), point.completeUntil().orElseThrow()))
                    .isBetween(Duration.ofDays(6), Duration.ofDays(7));
            assertThat(output(kq, "configs describe" + brokers))
                    .contains("remote.backup.compaction.wait=");

            Path offsets =
                    Files.writeString(
                            directory.resolve("offsets.json"),
                            "{'version':1,'partitions':[{'topic':'orders','partition':0,'offset':2}]}"
                                    .replace('\'', '"'));
            kq.output("records", "--delete", "--offset-json-file", offsets.toString());
            eventually(
                    "four points without the records",
                    () ->
                            admin.listRestorePoints().join().stream()
                                            .filter(later ->
                                                    later.completeUntil()
                                                            .equals(Optional.of(Instant.MAX)))
                                            .count()
                                    >= 4);
            assertThat(restore(kq, point, "before")).isEqualTo("a\nb\n");

            var purge = kq.run(List.of("topics", "purge", "orders", "--deleted-records"), "");
            assertThat(purge.exitCode()).isZero();
            assertThat(purge.out()).startsWith("Purged");
            assertThat(purge.err()).contains("Topic 'before' was restored from 'orders'");
            assertThat(restore(kq, point, "after")).isEmpty();
            String again = "topics restore orders --as empty --at " + point.takenAt();
            assertThat(kq.run(List.of(again.split(" ", -1)), "").err()).contains("has no records");
            Path objects =
                    store.resolve("topics/" + admin.describeTopic("orders").join().topicId());
            eventually("the objects are deleted", () -> hasNoRecords(objects));

            output(kq, "topics delete before");
            assertThat(kq.run(List.of("topics", "purge", "orders", "--deleted-records"), "").err())
                    .contains("Nothing was purged", "kq topics purge before", "--force");
            assertThat(output(kq, "topics purge orders --deleted-records --force -o json"))
                    .contains("remaining", "The deleted topic 'before'");
            assertThat(output(kq, "topics purge before"))
                    .isEqualTo("Purged deleted topic before.\n");
        }
    }

    private Cluster start(Path store) {
        Cluster cluster =
                Cluster.prepare(
                        directory,
                        1,
                        Map.of(
                                "remote.storage.url",
                                store.toUri().toString(),
                                "remote.upload.interval",
                                "100ms",
                                "remote.backup.interval",
                                "100ms",
                                "remote.delete.delay",
                                "100ms",
                                "remote.backup.compaction.wait",
                                "1m",
                                "coordination.shards",
                                "1"));
        cluster.startDeadNodes();
        return cluster;
    }

    private static String restore(EmbeddedCli kq, RestorePoint point, String name) {
        output(kq, "topics restore orders --at " + point.takenAt() + " --as " + name);
        return output(kq, "consume " + name + " --from-beginning --until-end");
    }

    private static boolean hasNoRecords(Path objects) throws IOException {
        try (Stream<Path> files = Files.walk(objects)) {
            return files.noneMatch(file -> file.toString().endsWith(".batches"));
        }
    }

    private static String output(EmbeddedCli kq, String command) {
        return kq.output(command.split(" ", -1));
    }
}
