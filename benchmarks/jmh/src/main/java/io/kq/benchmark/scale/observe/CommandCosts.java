package io.kq.benchmark.scale.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The time and the output size of {@code kq} commands, each in a process of its own. */
record CommandCosts(Report report, String launcher, String address) {

    /** The exit code of a health check that found a problem, such as a simulated broker. */
    private static final int UNHEALTHY = 10;

    void measure(String topic) {
        run("topics_list", "topics --list");
        run("topic_describe", "topics --describe --topic " + topic);
        run("groups_list", "groups --list");
        run("cluster_status", "cluster status");
        run("doctor", "doctor");
        run("topics_describe_all", "topics --describe");
    }

    private void run(String name, String line) {
        report.attempt("kq " + line, () -> time("cli_" + name, line));
    }

    private void time(String figure, String line) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher, "-q", "-b", address));
        command.addAll(List.of(line.split(" ")));
        Path output = Files.createTempFile("kq-observe", ".out");
        try {
            long start = System.nanoTime();
            Process process =
                    new ProcessBuilder(command)
                            .redirectOutput(output.toFile())
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            if (!process.waitFor(report.millisLeft(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new IOException("the command did not finish in time");
            }
            if (process.exitValue() != 0 && process.exitValue() != UNHEALTHY) {
                throw new IOException("exit code " + process.exitValue());
            }
            report.printTime(figure + "_time", start);
            report.print(figure + "_size", Files.size(output), "bytes");
        } finally {
            Files.delete(output);
        }
    }
}
