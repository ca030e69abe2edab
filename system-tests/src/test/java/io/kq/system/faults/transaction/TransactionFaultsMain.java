package io.kq.system.faults.transaction;

import io.kq.runtime.Threads;
import io.kq.system.check.HistoryCheck;
import io.kq.system.check.Verdict;
import io.kq.system.driver.transaction.GrpcTransactionalClients;
import io.kq.system.driver.transaction.TransactionWorkload;
import io.kq.system.driver.transaction.TransactionalClients;
import io.kq.system.harness.Cluster;
import io.kq.system.harness.FileTrees;
import io.kq.system.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code TransactionFaultsMain list}, or {@code TransactionFaultsMain CLIENT SEED [ROW...]}: runs
 * rows on three node processes and checks the history. Exits with 0, 1 if an invariant is violated
 * or a row fails, 2 for invalid arguments, or 3 if the run is inconclusive. It needs no test
 * framework, so that the script can put any version of Kafka's client on its class path.
 */
public final class TransactionFaultsMain {

    /** One short row commits about this many records on a slow machine. */
    private static final int RECORDS_MIN = 200;

    private TransactionFaultsMain() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        System.exit(run(List.of(arguments)));
    }

    private static int run(List<String> arguments) throws IOException {
        if (arguments.equals(List.of("list"))) {
            for (Row row : Row.values()) {
                System.out.printf(Locale.ROOT, "%-24s %s%n", row, row.description());
            }
            return 0;
        }
        TransactionalClients clients;
        long seed;
        List<Row> rows;
        try {
            if (arguments.size() < 2) {
                throw new IllegalArgumentException("expected CLIENT SEED [ROW...]");
            }
            clients = clients(arguments.get(0));
            seed = Long.parseLong(arguments.get(1));
            rows = rows(arguments.subList(2, arguments.size()));
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            return 2;
        }
        Path directory = Files.createTempDirectory("kq-transactions-");
        int exitCode = runAndCheck(clients, seed, rows, directory);
        if (exitCode == 0 && System.getenv().getOrDefault("KEEP", "").isEmpty()) {
            FileTrees.delete(directory);
        } else {
            System.out.println("kept    " + directory);
        }
        return exitCode;
    }

    static TransactionalClients clients(String name) {
        return switch (name) {
            case "grpc" -> new GrpcTransactionalClients();
            case "kafka-classic" -> KafkaTransactionalClients.CLASSIC;
            case "kafka-consumer" -> KafkaTransactionalClients.CONSUMER;
            default -> throw new IllegalArgumentException("there is no client '" + name + "'");
        };
    }

    private static List<Row> rows(List<String> names) {
        List<Row> rows = new ArrayList<>();
        for (String name : names) {
            rows.add(
                    Row.named(name)
                            .orElseThrow(
                                    () ->
                                            new IllegalArgumentException(
                                                    "there is no row '" + name + "'")));
        }
        return rows.isEmpty() ? List.of(Row.values()) : rows;
    }

    /** The history of a row that failed is checked too: a violation may be the cause. */
    private static int runAndCheck(
            TransactionalClients clients, long seed, List<Row> rows, Path directory)
            throws IOException {
        Path history = directory.resolve("history.jsonl");
        boolean completed = false;
        try (Cluster cluster =
                        Cluster.prepareBehindProxies(
                                directory.resolve("cluster"), 3, Scenario.NODE_SETTINGS);
                TransactionWorkload workload =
                        new TransactionWorkload(
                                cluster.nodes().stream().map(NodeProcess::address).toList(),
                                clients,
                                history,
                                seed)) {
            // A stopped node does not notice that this process has ended.
            Threads.onShutdown("end-cluster", cluster::close);
            cluster.startDeadNodes();
            Scenario.run(workload, rows, Scenario.onCluster(workload, cluster, directory));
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
