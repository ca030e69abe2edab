package io.kq.system.drill;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Gives a cluster one of each kind of metadata, and compares the restored cluster with it. */
final class MetadataCheck {

    private final Path directory;
    private final Commands kq;

    MetadataCheck(Path directory, Commands kq) {
        this.directory = directory;
        this.kq = kq;
    }

    void addSamples() throws IOException {
        Path schema = Files.writeString(directory.resolve("order.avsc"), "\"string\"");
        List.of(
                        "acls --add --allow-principal User:alice --producer --topic orders",
                        "configs --alter --user alice --add-config"
                                + " 'SCRAM-SHA-512=[password=test-only]'",
                        "configs --alter --user alice --add-config producer_byte_rate=1MiB",
                        "configs --alter --entity-type brokers --entity-default --add-config"
                                + " log.retention=3d",
                        "schemas register --subject orders-value --file " + schema,
                        "consume orders --group idle --from-beginning --max-messages 1")
                .forEach(command ->
                        eventually(command, Drill.TIMEOUT, () -> kq.run(command) != null));
    }

    ClusterBackup export() throws IOException {
        Path file = directory.resolve("metadata.backup");
        eventually(
                "the metadata is exported",
                Drill.TIMEOUT,
                () -> !kq.run("cluster backup " + file).isEmpty());
        return BackupFile.read(file);
    }

    void compareWith(ClusterBackup lost) throws IOException {
        ClusterBackup restored = export();
        assertThat(restored.clusterId()).isNotEqualTo(lost.clusterId());
        assertThat(restored.topics())
                .usingRecursiveComparison()
                .ignoringFields("partitions.leaderEpoch")
                .isEqualTo(lost.topics());
        assertThat(lost.rules().acls()).isNotEmpty();
        assertThat(lost.rules().credentials()).isNotEmpty();
        assertThat(restored.rules()).isEqualTo(lost.rules());
        assertThat(restored.groups())
                .contains(
                        lost.groups().stream()
                                .filter(group -> group.id().equals("idle"))
                                .findAny()
                                .orElseThrow());
        // The restored registry also records the ids that it must not assign.
        assertThat(lost.schemas()).isNotEmpty();
        assertThat(restored.schemas()).containsAll(lost.schemas());
    }

    void requireHiddenCredentials(Cluster cluster) {
        List<String> credentials =
                Stream.of("remote.storage.access.key", "remote.storage.secret.key")
                        .map(key -> Objects.requireNonNull(cluster.node(0).setting(key)))
                        .toList();
        assertThat(kq.run("configs --describe --broker 0 --all"))
                .contains("remote.storage.secret.key")
                .doesNotContain(credentials);
        for (NodeProcess node : cluster.nodes()) {
            assertThat(node.log() + node.output() + node.errors()).doesNotContain(credentials);
        }
    }
}
