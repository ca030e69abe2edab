package io.kq.system.faults.transaction;

import static io.kq.runtime.Eventually.eventually;
import static io.kq.system.driver.transaction.TransactionWorkload.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.Distribution;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Follows docs/operate/restore.md while two transactions are open. The other clients are stopped
 * from the backup to the restore, because a group resumes from the offsets in the backup.
 */
record RestoreRow(TransactionWorkload workload, Cluster cluster, Path directory) {

    /** Returns the evidence that it had its effect. */
    String run() throws IOException, InterruptedException {
        workload.stop();
        String clusterId = clusterId();
        String backup = directory.resolve("kq.backup").toString();
        try (Probes probes = new Probes(workload)) {
            probes.endAndBegin();
            kq("cluster", "backup", backup);
            cluster.nodes().forEach(NodeProcess::kill);
        }
        for (NodeProcess node : cluster.nodes()) {
            FileTrees.delete(node.dataDirectory().resolve("raft"));
            kq("server", "restore", backup, "--execute", "--config", node.configFile().toString());
        }
        cluster.startDeadNodes();
        workload.reconnectAdmin();
        for (NodeProcess node : cluster.nodes().subList(1, cluster.nodes().size())) {
            eventually(
                    "node " + node.id() + " votes",
                    TIMEOUT,
                    () -> workload.admin().addVoter(node.id()).join() != null);
        }
        if (clusterId().equals(clusterId)) {
            throw new AssertionError("the restored cluster has the old id " + clusterId);
        }
        workload.start();
        return "cluster " + clusterId + " was restored as " + clusterId();
    }

    private String clusterId() {
        return workload.admin().describeCluster().join().clusterId();
    }

    private void kq(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Distribution.launcher().toString()));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("kq.out");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KQ_"));
        builder.environment().put("KQ_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("KQ_BOOTSTRAP_SERVER", cluster.bootstrap());
        Process process = builder.start();
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new AssertionError(command + " failed: " + Files.readString(output, UTF_8));
        }
    }
}
