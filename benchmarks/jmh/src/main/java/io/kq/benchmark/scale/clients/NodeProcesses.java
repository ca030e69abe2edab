package io.kq.benchmark.scale.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The resources that nodes on this machine use, as Linux and their JVMs report them. */
record NodeProcesses(List<Long> pids) {

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

    /** Parses comma-separated process ids. */
    static NodeProcesses parse(String pids) {
        return new NodeProcesses(Arrays.stream(pids.split(",", -1)).map(Long::valueOf).toList());
    }

    /** User and system time of all nodes together. */
    Duration cpu() {
        return pids.stream()
                .map(pid -> ProcessHandle.of(pid).flatMap(node -> node.info().totalCpuDuration()))
                .map(cpu -> cpu.orElseThrow(() -> new IllegalStateException("a node has exited")))
                .reduce(Duration.ZERO, Duration::plus);
    }

    double meanResidentMib() throws IOException {
        return meanStatus("VmRSS") / 1024;
    }

    double meanThreads() throws IOException {
        return meanStatus("Threads");
    }

    /** The reachable objects. Pauses each node for a full collection. */
    double meanLiveHeapMib() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        long bytes = 0;
        for (long pid : pids) {
            Process histogram =
                    new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
                            .redirectErrorStream(true)
                            .start();
            bytes +=
                    find(
                            HISTOGRAM_TOTAL,
                            new String(histogram.getInputStream().readAllBytes(), UTF_8));
        }
        return (double) bytes / pids.size() / (1 << 20);
    }

    private double meanStatus(String field) throws IOException {
        Pattern line = Pattern.compile("(?m)^" + field + ":\\s+(\\d+)");
        long sum = 0;
        for (long pid : pids) {
            sum += find(line, Files.readString(Path.of("/proc", Long.toString(pid), "status")));
        }
        return (double) sum / pids.size();
    }

    private static long find(Pattern number, String text) throws IOException {
        Matcher match = number.matcher(text);
        if (!match.find()) {
            throw new IOException("expected " + number + " in: " + text);
        }
        return Long.parseLong(match.group(1));
    }
}
