package io.kq.runtime;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Saves the threads of the test's JVM and of the JVMs that it has started, such as nodes. */
public final class ThreadDumps {

    /** A paused JVM never responds. */
    private static final long TIMEOUT_SECONDS = 5;

    private ThreadDumps() {}

    /** Prints the file's name. Throws nothing that could hide the test's own failure. */
    public static void save(String reason) {
        try {
            Path directory = Files.createDirectories(Path.of("target", "thread-dumps"));
            Path file = Files.createTempFile(directory, "threads-", ".txt").toAbsolutePath();
            Files.writeString(file, reason + "\n");
            for (ProcessHandle jvm : jvms()) {
                append(jvm, file);
            }
            System.err.println("Thread dumps for '" + reason + "': " + file);
        } catch (IOException e) {
            System.err.println("Failed to save thread dumps: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<ProcessHandle> jvms() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .toList();
    }

    private static void append(ProcessHandle jvm, Path file)
            throws IOException, InterruptedException {
        Path program = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process jcmd =
                new ProcessBuilder(program.toString(), Long.toString(jvm.pid()), "Thread.print")
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.appendTo(file.toFile()))
                        .start();
        try {
            jcmd.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } finally {
            jcmd.destroy();
        }
    }
}
