package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.NoBugs;
import io.kq.runtime.ThreadDumps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One node in a process of its own: the distribution's {@code kq server start}. A run that needs no
 * process can use {@link #startInJvm} instead.
 */
public final class NodeProcess implements AutoCloseable {

    /** How a node ends that was asked to by SIGTERM, after it closed all it had in good order. */
    public static final int STOPPED = 143;

    /** The exit code after an internal error. */
    private static final int FAULT = 70;

    private static final int LOG_TAIL = 16_000;

    private static final Duration START_BOUND = Duration.ofSeconds(90);
    private static final int LINES_SHOWN = 12;
    private static final Duration STOP_BOUND = Duration.ofSeconds(60);

    private final int id;
    private final Path directory;
    private final Map<String, String> settings;
    private Path home = Distribution.home();
    private @Nullable Process process;
    private @Nullable InJvmRun inJvm;
    private int starts;
    private String jvmOptions = Distribution.NODE_OPTIONS;

    NodeProcess(int id, Path directory, Map<String, String> settings) {
        this.id = id;
        this.directory = directory;
        this.settings = new TreeMap<>(settings);
    }

    public int id() {
        return id;
    }

    /** {@code host:port} of the client port. */
    public String address() {
        return Objects.requireNonNull(settings.get("listeners"));
    }

    /** What its settings file says; null: the default. */
    public @Nullable String setting(String key) {
        return settings.get(key);
    }

    /** Changes its settings file, from the next start on. */
    public void set(String key, String value) {
        settings.put(key, value);
    }

    /** Runs the distribution in this directory, from the next start on. */
    public void useDistribution(Path distribution) {
        home = distribution;
    }

    /** Takes effect at the next start. */
    public void addJvmOption(String option) {
        jvmOptions += " " + option;
    }

    public String jvmOptions() {
        return jvmOptions;
    }

    public Path dataDirectory() {
        return directory.resolve("data");
    }

    public long pid() {
        return running().pid();
    }

    /** Where its settings are, once it was started. */
    public Path configFile() {
        return directory.resolve("kq.properties");
    }

    /** Writes {@link #configFile}, as every start does. */
    public void writeConfigFile() throws IOException {
        Files.createDirectories(directory);
        StringBuilder config = new StringBuilder();
        settings.forEach((key, value) -> config.append(key).append('=').append(value).append('\n'));
        Files.writeString(configFile(), config);
    }

    /** Starts the process; does not wait for it. */
    public void start() {
        start(Map.of());
    }

    /** Starts the process; does not wait for it. {@code more} settings hold for this start only. */
    public void start(Map<String, String> more) {
        if (inJvm != null) {
            assertThat(inJvm.isAlive()).as("node %d still runs in the JVM", id).isFalse();
        }
        starts++;
        inJvm = null;
        try {
            writeConfigFile();
            List<String> command = new ArrayList<>();
            command.addAll(List.of(home.resolve("bin/kq").toString(), "server", "start"));
            command.addAll(List.of("--config", configFile().toString()));
            more.forEach((key, value) -> command.addAll(List.of("--override", key + "=" + value)));
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().keySet().removeIf(name -> name.startsWith("KQ_"));
            builder.environment().put("KQ_JAVA_HOME", System.getProperty("java.home"));
            builder.environment().put("KQ_HEAP_OPTS", "-Xmx256m");
            builder.environment().put("KQ_JVM_OPTS", jvmOptions);
            builder.environment().put("KQ_LOG_DIR", directory.resolve("logs").toString());
            builder.environment().put("KQ_STOP_WITH_STDIN", "yes");
            process =
                    builder.redirectOutput(outputFile().toFile())
                            .redirectError(errorFile().toFile())
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts it inside the test's JVM, which saves the class loading and compilation of a process;
     * does not wait for it. Until the next start it can only be stopped cleanly: whatever needs a
     * process, such as a signal, an exit code or its output, fails.
     */
    public void startInJvm() {
        startInJvm(Map.of());
    }

    /** The same with {@code more} settings, for this start only. */
    public void startInJvm(Map<String, String> more) {
        assertThat(isAlive()).as("node %d still runs", id).isFalse();
        try {
            writeConfigFile();
            Files.createDirectories(directory.resolve("logs"));
            Files.writeString(logFile(), "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> all = new ArrayList<>();
        settings.forEach((key, value) -> all.add(key + "=" + value));
        more.forEach((key, value) -> all.add(key + "=" + value));
        process = null;
        inJvm = new InJvmRun("node " + id, all, logFile());
    }

    /** Whether its last start was inside the test's JVM. */
    boolean isInJvm() {
        return inJvm != null;
    }

    /** Waits until it says that it takes requests. */
    public NodeProcess awaitReady() {
        try {
            eventually("node " + id + " is ready", START_BOUND, this::runsAndIsReady);
        } catch (AssertionError e) {
            // CI keeps only a failure's message, and the log tells a slow start from a stuck one.
            List<String> lines = log().lines().toList();
            List<String> last =
                    lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size());
            throw new AssertionError(e.getMessage() + "\n" + String.join("\n", last), e);
        }
        return this;
    }

    private boolean runsAndIsReady() {
        if (inJvm != null) {
            assertThat(inJvm.isAlive()).as("node %d runs", id).isTrue();
        } else if (!running().isAlive()) {
            throw new AssertionError(
                    "node " + id + " ended with " + running().exitValue() + ": " + errors());
        }
        return isReady();
    }

    /** Whether it has said, since its last start, that it takes requests. */
    public boolean isReady() {
        return inJvm != null ? inJvm.isReady() : output().contains(" ready ");
    }

    /** What it printed on standard output since its last start. */
    public String output() {
        requireProcess();
        return read(outputFile());
    }

    /** What it printed on standard error since its last start. */
    public String errors() {
        requireProcess();
        return read(errorFile());
    }

    /** Its log file, which continues across starts. */
    public String log() {
        return read(logFile());
    }

    /** SIGKILL: no chance to write anything more. */
    public void kill() {
        running().destroyForcibly();
        awaitEnd();
    }

    /** SIGSTOP: it stands still, and its connections stay. */
    public void pause() {
        signal("-STOP");
    }

    /** SIGCONT: it goes on. */
    public void resume() {
        signal("-CONT");
    }

    /** Whether it stands still. */
    public boolean isPaused() {
        Path status = Path.of("/proc", Long.toString(pid()), "status");
        if (Files.exists(status)) {
            return read(status).contains("(stopped)");
        }
        // macOS has no /proc, and a minimal Linux has no ps.
        return Shell.in(directory).run("ps -o stat= -p " + pid()).out().strip().startsWith("T");
    }

    private void signal(String name) {
        try {
            int code =
                    new ProcessBuilder("sh", "-c", "kill " + name + " " + pid()).start().waitFor();
            if (code != 0) {
                throw new AssertionError("kill " + name + " ended with " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /**
     * SIGTERM, then waits for the end: {@link #STOPPED}, if nothing was in its way. Not {@link
     * Process#destroy}, which closes its input as well: that too ends a node, with 0.
     */
    public int stop() {
        if (inJvm != null) {
            inJvm.stop(STOP_BOUND);
            return STOPPED;
        }
        if (isAlive()) {
            signal("-TERM");
        }
        int exitCode = awaitEnd();
        if (exitCode == FAULT) {
            // From the cause on, because CI shows only the first lines of a failure.
            String log = log();
            int cause = log.lastIndexOf("Halting: unrecoverable error");
            int from = cause >= 0 ? cause : Math.max(0, log.length() - LOG_TAIL);
            throw new AssertionError(
                    "node %d halted; see %s: %s".formatted(id, logFile(), log.substring(from)));
        }
        return exitCode;
    }

    /** Waits until it ends by itself. */
    public int awaitEnd() {
        try {
            if (!running().waitFor(STOP_BOUND.toSeconds(), TimeUnit.SECONDS)) {
                ThreadDumps.save("node " + id + " ends");
                throw new AssertionError("node " + id + " does not end");
            }
            return running().exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    public boolean isAlive() {
        return inJvm != null ? inJvm.isAlive() : process != null && process.isAlive();
    }

    /** Ends it at the end of a test, by the fastest means. {@link #close} makes the checks. */
    void discard() {
        if (inJvm != null) {
            inJvm.stopWithoutDraining();
        } else if (isAlive()) {
            kill();
        }
    }

    /** Kills it, and fails if it has ever logged a bug. */
    @Override
    public void close() {
        if (isAlive()) {
            kill();
        }
        if (inJvm != null) {
            inJvm.stop(STOP_BOUND);
        }
        NoBugs.loggedIn(directory.resolve("logs"));
    }

    private Process running() {
        requireProcess();
        return Objects.requireNonNull(process, "not started");
    }

    private void requireProcess() {
        if (inJvm != null) {
            throw new AssertionError("node " + id + " was started in the test's JVM: use start()");
        }
    }

    private Path logFile() {
        return directory.resolve("logs/kq.log");
    }

    private Path outputFile() {
        return directory.resolve("stdout-" + starts);
    }

    private Path errorFile() {
        return directory.resolve("stderr-" + starts);
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file, UTF_8) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
