package io.kq.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.cli.fake.CommandRun;
import io.kq.cli.fake.FakeCluster;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.GroupListing;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterBackupCommandTest {

    private final FakeCluster cluster = new FakeCluster();

    @TempDir private Path directory;

    @Test
    void writesAFileAndSaysWhatIsInIt() throws IOException {
        cluster.addTopic("trucks", 3);
        Path file = directory.resolve("kq.backup");
        CommandRun run = CommandRun.against(cluster).run("cluster backup " + file);
        ClusterBackup written = BackupFile.read(file);
        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isEqualTo("Wrote " + file + ": " + written.contents() + ".\n");
        assertThat(written.contents()).startsWith("1 topic with 3 partitions, ");
        assertThat(written.topics()).extracting(Topic::name).containsExactly("trucks");
    }

    @Test
    void saysWhyTheFileCannotBeWritten() {
        CommandRun run =
                CommandRun.against(cluster).run("cluster backup " + directory + "/no/kq.backup");
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err())
                .contains("no/kq.backup cannot be written")
                .contains("next: choose another file");
    }

    @Test
    void recordsWhoWroteAnOffset() throws IOException {
        cluster.addTopic("trucks", 1);
        GroupDescription.Offset commit =
                new GroupDescription.Offset(0, OptionalInt.empty(), "", Instant.EPOCH, "CLIENT");
        cluster.groups()
                .put(
                        new GroupDescription(
                                new GroupListing("readers", "consumer", "Empty", 0, 0),
                                1,
                                "",
                                "uniform",
                                List.of(),
                                new TreeMap<>(Map.of(new TopicPartition("trucks", 0), commit))));
        Path file = directory.resolve("kq.backup");

        assertThat(CommandRun.against(cluster).run("cluster backup " + file).exitCode()).isZero();

        assertThat(BackupFile.read(file).groups().get(0).offsets().values())
                .extracting(ClusterBackup.Offset::author)
                .containsExactly("CLIENT");
    }
}
