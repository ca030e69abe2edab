package io.kq.system.operations;

import io.kq.system.faults.transaction.TransactionClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Runs one schedule. {@code system-tests/fault-run.sh} describes the arguments and exit codes. */
public final class FaultRunMain {
    private FaultRunMain() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        if (List.of(arguments).equals(List.of("list"))) {
            list();
            return;
        }
        RunOptions options;
        try {
            options = RunOptions.parse(List.of(arguments), Host.isIsolated());
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(2);
            return;
        }
        System.out.println("== " + options.schedule());
        Path directory = Host.runDirectory();
        System.exit(
                options.schedule().isOnOneNode()
                        ? OneNodeRun.run(options, directory)
                        : ScheduleRun.run(options, directory));
    }

    private static void list() {
        System.out.println("Schedules: " + Schedule.named(0).keySet());
        System.out.println("Features: " + List.of(Feature.values()));
        System.out.println("Clients: " + List.of(TransactionClient.values()));
        System.out.println("Operations:");
        for (Operation one : Operations.ALL) {
            System.out.printf(
                    Locale.ROOT,
                    "  %-36s%s%s%n",
                    one,
                    one.description(),
                    one.needsRoot() ? " (root)" : "");
        }
    }
}
