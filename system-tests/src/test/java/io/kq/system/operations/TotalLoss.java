package io.kq.system.operations;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.harness.ClusterUnderLoad.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.KqAdmin;
import io.kq.client.admin.TierDescription;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.system.driver.Plan;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Destroys all disks of an idle cluster, restores it from the bucket, and compares the two. */
final class TotalLoss {

    private final Cluster cluster;
    private final Plan plan;
    private final Bucket bucket;
    private final Shell shell;

    TotalLoss(Testbed testbed, Plan plan, Bucket bucket) {
        this.cluster = testbed.cluster();
        this.plan = plan;
        this.bucket = bucket;
        this.shell = testbed.shell();
    }

    void run() throws IOException {
        cluster.startDeadNodes();
        awaitSuccess("kq cluster health");
        addMetadata();
        long uploadedCount = awaitUploads();
        List<String> records = records();
        // The history checker excuses records before the log start, so that must not have moved.
        assertThat(records).as("every offset from 0").hasSize(Math.toIntExact(uploadedCount));
        assertThat(output("kq topics --describe --topic " + plan.topic()))
                .containsPattern("LocalBytes: .*RemoteBytes: [1-9].*UploadLag: 0");
        ClusterBackup lost = metadata();
        bucket.awaitBackupAfter(lost.clusterId(), lost.takenAtMillis());

        cluster.nodes().forEach(NodeProcess::kill);
        cluster.nodes().forEach(node -> FileTrees.delete(node.dataDirectory()));
        restore();

        assertThat(records()).hasSameSizeAs(records).isEqualTo(records);
        compare(metadata(), lost);
        System.out.println(
                "restored and equal: " + records.size() + " records, " + lost.contents());

        output("echo new | kq produce --topic " + plan.topic());
        assertThat(output("kq consume --until-end --group finished --topic " + plan.topic()))
                .as("what a group that had read everything gets")
                .isEqualTo("new\n");
        awaitUploads();
        requireHiddenKeys();
    }

    private void requireHiddenKeys() {
        String configs = output("kq configs --describe --broker 0 --all");
        assertThat(configs).contains("remote.storage.secret.key").doesNotContain(Bucket.keys());
        for (NodeProcess node : cluster.nodes()) {
            assertThat(node.log() + node.output() + node.errors()).doesNotContain(Bucket.keys());
        }
    }

    private void addMetadata() throws IOException {
        Files.writeString(shell.directory().resolve("order.avsc"), "\"string\"");
        String topic = " --topic " + plan.topic();
        List.of(
                        "kq acls --add --allow-principal User:alice --producer" + topic,
                        "kq configs --alter --user alice --add-config"
                                + " 'SCRAM-SHA-512=[password=test-password]'",
                        "kq configs --alter --user alice --add-config producer_byte_rate=1MiB",
                        "kq configs --alter --entity-type brokers --entity-default"
                                + " --add-config log.retention=3d",
                        "kq schemas register --subject orders-value --file order.avsc",
                        "kq consume --group finished --from-beginning --until-end" + topic,
                        "kq consume --group behind --from-beginning --max-messages 100" + topic)
                .forEach(this::output);
    }

    private void restore() {
        for (NodeProcess node : cluster.nodes()) {
            System.out.print(
                    output(
                            "kq server restore --from-bucket --execute --config "
                                    + node.configFile()));
        }
        cluster.startDeadNodes();
        awaitSuccess("kq cluster add-voter 1");
        awaitSuccess("kq cluster add-voter 2");
        awaitSuccess("kq cluster health");
    }

    private static void compare(ClusterBackup restored, ClusterBackup lost) {
        assertThat(restored.clusterId()).isNotEqualTo(lost.clusterId());
        assertThat(restored.topics())
                .usingRecursiveComparison()
                .ignoringFields("partitions.leaderEpoch")
                .isEqualTo(lost.topics());
        assertThat(lost.rules().acls()).isNotEmpty();
        assertThat(lost.rules().credentials()).isNotEmpty();
        assertThat(restored.rules()).isEqualTo(lost.rules());
        assertThat(lost.groups()).hasSizeGreaterThanOrEqualTo(3);
        assertThat(restored.groups()).containsExactlyInAnyOrderElementsOf(lost.groups());
        // The restored registry also records the ids that it must not assign.
        assertThat(lost.schemas()).isNotEmpty();
        assertThat(restored.schemas()).containsAll(lost.schemas());
    }

    /** With their partitions, offsets and timestamps. */
    private List<String> records() {
        return output("kq consume --from-beginning --until-end -o jsonl --topic " + plan.topic())
                .lines()
                .sorted()
                .toList();
    }

    private ClusterBackup metadata() throws IOException {
        output("kq cluster backup metadata.backup");
        return BackupFile.read(shell.directory().resolve("metadata.backup"));
    }

    /** Returns the number of offsets in the bucket. */
    private long awaitUploads() {
        try (KqAdmin admin =
                KqAdmin.open(plan.client(plan.bootstrap(), "restore", Duration.ofSeconds(10)))) {
            bucket.awaitExactly(admin, plan.topic());
            return admin.describeTiers(plan.topic()).join().stream()
                    .mapToLong(TierDescription::remoteEndOffset)
                    .sum();
        }
    }

    private void awaitSuccess(String line) {
        eventually(
                line,
                TIMEOUT,
                () -> {
                    output(line);
                    return true;
                });
    }

    /** A failure is an exception, which a wait repeats and reports. */
    private String output(String line) {
        return Host.output(shell, line);
    }
}
