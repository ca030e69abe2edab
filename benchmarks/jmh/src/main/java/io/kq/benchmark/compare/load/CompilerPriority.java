package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Proc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Lets the JIT compilers of some JVMs run first during a warm-up. On saturated CPUs they otherwise
 * share their time with a hundred threads, and need many minutes. It has no effect without root.
 */
public final class CompilerPriority {

    private static final int RAISED_NICE = -12;

    private CompilerPriority() {}

    /** Runs a round. Only in one of the warm-up is the priority raised. */
    public static Map<String, Double> run(Load load, Round round) throws Exception {
        if (round.number() > 0) {
            return load.run(round);
        }
        set(round.cluster(), true);
        try {
            return load.run(round);
        } finally {
            set(round.cluster(), false);
        }
    }

    /** For the cluster's nodes and for this process, which runs the clients. */
    private static void set(Cluster cluster, boolean raised)
            throws IOException, InterruptedException {
        List<Long> pids = new ArrayList<>(cluster.pids());
        pids.add(ProcessHandle.current().pid());
        List<String> command =
                new ArrayList<>(
                        List.of("renice", Integer.toString(raised ? RAISED_NICE : 0), "-p"));
        for (long pid : pids) {
            Proc.compilerThreads(pid).keySet().forEach(thread -> command.add(thread.toString()));
        }
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
