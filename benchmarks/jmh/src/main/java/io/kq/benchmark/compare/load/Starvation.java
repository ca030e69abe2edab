package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.cluster.Cluster;
import io.kq.benchmark.compare.cluster.Commands;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Until it is closed, the nodes run at nice 19 beside one busy thread for each CPU. */
final class Starvation implements AutoCloseable {

    private final Cluster cluster;
    private final Workers busy;

    Starvation(Cluster cluster) throws IOException, InterruptedException {
        if (!Commands.run(new ProcessBuilder("id", "-u")).strip().equals("0")) {
            throw new IllegalStateException("Only root can restore the nodes' priority.");
        }
        this.cluster = cluster;
        renice(19);
        busy =
                Workers.start(
                        Runtime.getRuntime().availableProcessors(),
                        (workers, index) -> {
                            while (workers.isRunning()) {
                                Thread.onSpinWait();
                            }
                        });
    }

    /** On Linux each thread has a priority of its own. */
    private void renice(int priority) throws IOException {
        List<String> command = new ArrayList<>(List.of("renice", Integer.toString(priority), "-p"));
        for (long pid : cluster.pids()) {
            Path tasks = Path.of("/proc", Long.toString(pid), "task");
            if (Files.exists(tasks)) {
                try (Stream<Path> threads = Files.list(tasks)) {
                    threads.forEach(thread -> command.add(thread.getFileName().toString()));
                }
            }
        }
        // It reports the threads that have ended meanwhile, and continues.
        new ProcessBuilder(command)
                .redirectError(Redirect.INHERIT)
                .redirectOutput(Redirect.DISCARD)
                .start()
                .onExit()
                .join();
    }

    @Override
    public void close() throws IOException {
        busy.close();
        renice(0);
    }
}
