import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;

/** A process of an example. Its output goes to NAME.log in the run's directory. */
final class Child {

    static final List<String> SMALL_JVM =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx768m");

    /** Newest first, so that clients stop before their servers. */
    private static final Deque<Child> RUNNING = new ConcurrentLinkedDeque<>();

    private final String name;
    private final Path log;
    private final Process process;

    private Child(String name, List<String> command) throws IOException {
        this.name = name;
        this.log = Example.DIRECTORY.resolve(name + ".log");
        this.process =
                new ProcessBuilder(command)
                        .directory(Example.DIRECTORY.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
    }

    static Child start(String name, List<String> command) throws IOException {
        Child child = new Child(name, command);
        RUNNING.addFirst(child);
        return child;
    }

    /** Starts a JVM with the example's class path. */
    static Child java(String name, String mainClass, String... arguments) throws IOException {
        return java(name, SMALL_JVM, mainClass, arguments);
    }

    static Child java(String name, List<String> jvmOptions, String mainClass, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        for (String property : List.of("log4j2.configurationFile", "java.io.tmpdir")) {
            command.add("-D" + property + "=" + System.getProperty(property));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        command.addAll(List.of(arguments));
        return start(name, command);
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Waits for a command that ends by itself. */
    void awaitSuccess() throws Exception {
        Example.await(name + " has ended", () -> !process.isAlive() && process.exitValue() == 0);
        RUNNING.remove(this);
    }

    /** SIGKILL. */
    void kill() throws InterruptedException {
        RUNNING.remove(this);
        process.destroyForcibly().waitFor();
        Example.say("killed " + name);
    }

    /** SIGTERM, and SIGKILL if that is not enough. */
    void stop() {
        RUNNING.remove(this);
        process.destroy();
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        process.destroyForcibly().onExit().join();
    }

    static void stopAll() {
        RUNNING.forEach(Child::stop);
    }

    static void requireAllAlive() {
        for (Child child : RUNNING) {
            if (!child.process.isAlive() && child.process.exitValue() != 0) {
                throw new AssertionError(
                        "%s exited with code %d: see %s"
                                .formatted(child.name, child.process.exitValue(), child.log));
            }
        }
    }
}
