package io.kq.system.faults.transaction;

import io.kq.runtime.Threads;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.Verdict;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A transactional workload on three node processes, and the check of its history.
 *
 * @param name part of the name of its directory
 * @param settings of the nodes, beside {@link Scenario#NODE_SETTINGS}
 */
public record FaultRun(
        String name, Map<String, String> settings, TransactionalClients clients, long seed) {

    /** One short row commits about this many records on a slow machine. */
    private static final int RECORDS_MIN = 200;

    /** What is done with the running nodes and the workload, which has not started. */
    @FunctionalInterface
    public interface Script {
        void run(TransactionWorkload workload, Cluster cluster, Path directory) throws Exception;
    }

    /**
     * The rows with these names; all if there is no name.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    public static <R> List<R> rows(R[] all, List<String> names) {
        return names.isEmpty()
                ? List.of(all)
                : names.stream().map(wanted -> row(all, wanted)).toList();
    }

    private static <R> R row(R[] all, String name) {
        return Arrays.stream(all)
                .filter(row -> row.toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no row '" + name + "'"));
    }

    /** Runs the script, prints the verdict and returns its exit code; 1 if the script fails. */
    public int check(Script script) throws IOException {
        Path directory = Files.createTempDirectory("kq-" + name + "-");
        int exitCode = runAndCheck(script, directory);
        if (exitCode == 0 && System.getenv().getOrDefault("KEEP", "").isEmpty()) {
            FileTrees.delete(directory);
        } else {
            System.out.println("kept    " + directory);
        }
        return exitCode;
    }

    /** The history of a row that failed is checked too: a violation may be the cause. */
    private int runAndCheck(Script script, Path directory) throws IOException {
        Path history = directory.resolve("history.jsonl");
        Map<String, String> all = new HashMap<>(Scenario.NODE_SETTINGS);
        all.putAll(settings);
        boolean completed = false;
        try (Cluster cluster = Cluster.prepareBehindProxies(directory.resolve("cluster"), 3, all);
                TransactionWorkload workload =
                        new TransactionWorkload(
                                cluster.nodes().stream().map(NodeProcess::address).toList(),
                                clients,
                                history,
                                seed)) {
            // A stopped node does not notice that this process has ended.
            Threads.onShutdown("end-cluster", cluster::close);
            cluster.startDeadNodes();
            script.run(workload, cluster, directory);
            completed = true;
        } catch (Exception | AssertionError failure) {
            completed = false;
            System.out.println("failed  " + failure);
            failure.printStackTrace(System.out);
        }
        Verdict verdict = HistoryCheck.check(history, Map.of(), RECORDS_MIN);
        verdict.print(System.out);
        return completed ? verdict.exitCode() : 1;
    }
}
