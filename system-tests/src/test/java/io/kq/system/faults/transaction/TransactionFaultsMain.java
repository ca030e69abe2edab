package io.kq.system.faults.transaction;

import io.kq.system.driver.transaction.TransactionalClients;
import java.io.IOException;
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
            clients = TransactionClient.named(arguments.get(0));
            seed = Long.parseLong(arguments.get(1));
            rows = FaultRun.rows(Row.values(), arguments.subList(2, arguments.size()));
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            return 2;
        }
        return new FaultRun("transactions", Map.of(), clients, seed)
                .check(
                        (workload, cluster, directory) ->
                                Scenario.run(
                                        workload,
                                        rows,
                                        Scenario.onCluster(workload, cluster, directory)));
    }
}
