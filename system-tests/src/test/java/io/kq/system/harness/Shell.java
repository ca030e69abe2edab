package io.kq.system.harness;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A user's shell: bash in a directory of its own, with the distribution's {@code kq} and Kafka's
 * names of it on the {@code PATH}, and nothing else of the machine's environment.
 */
public final class Shell {

    private static final List<String> KAFKA_NAMES =
            List.of(
                    "kafka-topics",
                    "kafka-configs",
                    "kafka-leader-election",
                    "kafka-reassign-partitions",
                    "kafka-console-producer",
                    "kafka-console-consumer",
                    "kafka-delete-records",
                    "kafka-acls");

    private static final Path KAFKA_LINKS = Path.of("target/kafka-names");

    private static final List<String> RESET_SIGINT = resetSigint();
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Path directory;
    private final Map<String, String> environment;
    private final boolean embedsCommands;

    private Shell(Path directory, Map<String, String> environment, boolean embedsCommands) {
        this.embedsCommands = embedsCommands;
        this.directory = directory;
        this.environment = Map.copyOf(environment);
    }

    /**
     * A build that runs in the background may have Ctrl-C ignored, and children inherit that. This
     * command prefix undoes it. It is empty without GNU's {@code env}.
     */
    private static List<String> resetSigint() {
        List<String> prefix = List.of("/usr/bin/env", "--default-signal=INT");
        try {
            Process probe = new ProcessBuilder(prefix).redirectOutput(Redirect.DISCARD).start();
            return probe.onExit().join().exitValue() == 0 ? prefix : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A shell that starts in {@code directory}, which is also its home. */
    public static Shell in(Path directory) {
        Map<String, String> environment = new TreeMap<>();
        environment.put(
                "PATH",
                linksToKq()
                        + File.pathSeparator
                        + Distribution.launcher().getParent()
                        + ":/usr/sbin:/usr/bin:/sbin:/bin");
        environment.put("HOME", directory.toString());
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("SHELL", "/bin/bash");
        environment.put("KQ_JAVA_HOME", System.getProperty("java.home"));
        environment.put("KQ_JVM_OPTS", Distribution.NODE_OPTIONS);
        return new Shell(directory, environment, false);
    }

    /**
     * A shell whose lines are run by {@code interpreter -c LINE} in place of bash, with only these
     * variables.
     */
    public static Shell of(Path interpreter, Path directory, Map<String, String> environment) {
        return new Shell(directory, environment, false).with("SHELL", interpreter.toString());
    }

    /** The same shell with another value of a variable. */
    public Shell with(String variable, String value) {
        Map<String, String> more = new TreeMap<>(environment);
        more.put(variable, value);
        return new Shell(directory, more, embedsCommands);
    }

    /** The same shell for a cluster that commands need not name. */
    public Shell against(Cluster cluster) {
        return with("KQ_BOOTSTRAP_SERVER", cluster.bootstrap());
    }

    /**
     * The same shell, but it runs each {@link PlainCommand} inside the test's JVM. A process costs
     * about a CPU second, which adds up in tests that poll.
     */
    public Shell embeddingCommands() {
        return new Shell(directory, environment, true);
    }

    /** Where it is. */
    public Path directory() {
        return directory;
    }

    /** Runs a line to its end, with an empty standard input. */
    public Ran run(String line) {
        try (Window window = openWithoutInput(line)) {
            return window.awaitRan();
        }
    }

    /** Starts a line with an empty standard input. An embedded command has ended on return. */
    public Window openWithoutInput(String line) {
        Window window =
                PlainCommand.parse(line)
                        .filter(command -> embedsCommands)
                        .map(command -> ended(line, runEmbedded(command)))
                        .orElseGet(() -> open(line));
        window.endInput();
        return window;
    }

    private Ran runEmbedded(PlainCommand command) {
        // Bash still does the quoting and the expansion.
        String words = run("printf '%s\\0' " + command.arguments()).out();
        List<String> arguments = List.of(words.substring(0, words.length() - 1).split("\0", -1));
        String input = command.input().isEmpty() ? "" : run(command.input()).out();
        return assertTimeoutPreemptively(
                Window.END_BOUND,
                () -> new EmbeddedCli(environment).run(arguments, input),
                () -> "kq " + arguments);
    }

    /** A window that shows the result of a command that has already run. */
    private Window ended(String line, Ran ran) {
        return start(
                line, List.of("/bin/bash", "-c", "exit " + ran.exitCode()), ran.out(), ran.err());
    }

    /** Starts a line whose input and output are pipes and files. */
    public Window open(String line) {
        return start(line, List.of(environment.getOrDefault("SHELL", "/bin/bash"), "-c", line));
    }

    /**
     * Starts a line at a terminal; what is shown there is its output. Needs {@code script} of
     * util-linux.
     */
    public Window openAtTerminal(String line) {
        return start(
                line, List.of("script", "--quiet", "--return", "--flush", "-c", line, "/dev/null"));
    }

    private Window start(String line, List<String> words) {
        return start(line, words, "", "");
    }

    private Window start(String line, List<String> words, String priorOut, String priorErr) {
        List<String> command = new ArrayList<>(RESET_SIGINT);
        command.addAll(words);
        Path outputs = directory.resolve(".outputs");
        int number = NUMBER.incrementAndGet();
        Path out = outputs.resolve(number + ".out");
        Path err = outputs.resolve(number + ".err");
        try {
            Files.createDirectories(outputs);
            Files.writeString(out, priorOut);
            Files.writeString(err, priorErr);
            ProcessBuilder builder =
                    new ProcessBuilder(command)
                            .directory(directory.toFile())
                            .redirectOutput(Redirect.appendTo(out.toFile()))
                            .redirectError(Redirect.appendTo(err.toFile()));
            builder.environment().clear();
            builder.environment().putAll(environment);
            return new Window(line, builder.start(), out, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * As the archive has them: with and without {@code .sh}. Each is replaced at one stroke, as
     * tests in another process make and use the same.
     */
    private static Path linksToKq() {
        Path names = KAFKA_LINKS.toAbsolutePath();
        try {
            Files.createDirectories(names);
            for (String name : KAFKA_NAMES) {
                for (String link : List.of(name, name + ".sh")) {
                    Path own = names.resolve("." + UUID.randomUUID());
                    Files.createSymbolicLink(own, Distribution.launcher());
                    Files.move(own, names.resolve(link), StandardCopyOption.ATOMIC_MOVE);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return names;
    }
}
