package io.kq.system.operations;

import io.kq.runtime.Threads;
import io.kq.system.harness.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Carries out a schedule of one-node operations. Each gets a new node, so a failure ends only it.
 */
final class OneNodeRun {
    private OneNodeRun() {}

    /** Prints the verdict, and returns 0, or 1 for a failure. */
    static int run(RunOptions options, Path directory) {
        Path distribution = options.distribution().orElseGet(Distribution::home);
        SplittableRandom random = new SplittableRandom(options.schedule().seed());
        List<Operation> failed = new ArrayList<>();
        for (Operation operation : options.schedule().operations()) {
            ScheduleRun.announce(operation.name());
            try (OneNode node =
                    new OneNode(
                            Files.createTempDirectory(directory, operation + "-"),
                            distribution,
                            random)) {
                // A paused node does not notice that this process has ended.
                Threads.onShutdown("end-node", node::close);
                node.process().addJvmOption(ScheduleRun.JVM_OPTIONS);
                operation.perform(node);
                Deviations deviations = new Deviations();
                deviations.addNode(node.process());
                deviations.print();
            } catch (Exception | AssertionError failure) {
                ScheduleRun.report(failure);
                failed.add(operation);
            }
        }
        System.out.println("verdict " + (failed.isEmpty() ? "good" : "FAILURE of " + failed));
        return failed.isEmpty() ? 0 : 1;
    }
}
