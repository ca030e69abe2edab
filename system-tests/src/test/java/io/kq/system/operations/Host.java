package io.kq.system.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.system.driver.Progress;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** What {@code fault-run.sh} has prepared, and the machine's commands. */
final class Host {
    private Host() {}

    /** Whether this process has namespaces of its own, which confine firewall rules and mounts. */
    static boolean isIsolated() throws IOException {
        String outer = System.getProperty("kq.outer.network");
        return outer != null
                && !Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString().equals(outer);
    }

    /** The empty directory of this run. Also sends the clients' many warnings to a file in it. */
    static Path runDirectory() throws IOException {
        Path directory = Path.of(System.getProperty("kq.run.directory"));
        System.setErr(
                new PrintStream(
                        Files.newOutputStream(directory.resolve("clients.log")), true, UTF_8));
        return directory;
    }

    /** Whether a starting node gets a higher priority. */
    static boolean favoursStarts() {
        return !System.getenv().getOrDefault("FAVOUR_STARTS", "").isEmpty();
    }

    /** Precedes the command that starts a node. */
    static String startPrefix() {
        return favoursStarts()
                ? "'" + Path.of("faults/favour-start.sh").toAbsolutePath() + "' "
                : "";
    }

    /** The standard output of a line that must succeed. */
    static String output(Shell shell, String line) {
        Ran ran = shell.run(line);
        if (ran.exitCode() != 0) {
            throw new IllegalStateException(ran.toString());
        }
        return ran.out();
    }

    /** Lets a fault last. */
    static void hold(Duration time) {
        Progress.await(time, () -> false);
    }
}
