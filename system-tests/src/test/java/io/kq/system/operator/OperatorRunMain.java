package io.kq.system.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.kq.runtime.RandomSource;
import io.kq.system.harness.FileTrees;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Runs seeds. {@code system-tests/operator-run.sh} describes the arguments and exit codes. */
public final class OperatorRunMain {

    /** A pair that fails stays missing, so one fault could fail every later seed. */
    private static final int FAILURES_MAX = 3;

    private OperatorRunMain() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        RunOptions options;
        Coverage coverage = new Coverage();
        try {
            options = RunOptions.parse(List.of(arguments));
            if (options.passed().filter(Files::exists).isPresent()) {
                for (String line : Files.readAllLines(options.passed().get())) {
                    coverage.add(Arrays.stream(line.split(",", -1)).map(Action::parse).toList());
                }
            }
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(2);
            return;
        }
        long seed = options.seed();
        int failures = 0;
        do {
            failures += run(options, seed++, coverage) ? 0 : 1;
        } while (options.allPairs() && !coverage.isComplete() && failures < FAILURES_MAX);
        if (options.allPairs()) {
            System.out.println(coverage);
        }
        System.exit(failures == 0 ? 0 : 1);
    }

    private static boolean run(RunOptions options, long seed, Coverage coverage)
            throws IOException {
        List<Action> actions =
                options.actions().isEmpty()
                        ? coverage.plan(RandomSource.seeded(seed), options.steps())
                        : options.actions();
        String replay =
                "--seed=" + seed + " --nodes=" + options.nodes() + " --actions=" + names(actions);
        System.out.println("== " + replay);
        Path directory = Files.createTempDirectory("kq-operator-run.");
        // Clients log errors whenever a topic is deleted or a node is stopped.
        System.setErr(
                new PrintStream(
                        Files.newOutputStream(directory.resolve("clients.log")), true, UTF_8));
        try {
            OperatorRun.run(
                    directory, options, seed, actions, pair -> count(pair, options, coverage));
        } catch (IOException | RuntimeException | AssertionError failure) {
            failure.printStackTrace(System.out);
            System.out.println("FAILED: " + replay + "; kept " + directory);
            return false;
        }
        System.out.println("seed " + seed + ": passed");
        FileTrees.delete(directory);
        return true;
    }

    private static void count(List<Action> pair, RunOptions options, Coverage coverage) {
        coverage.add(pair);
        try {
            if (options.passed().isPresent()) {
                Files.write(options.passed().get(), List.of(names(pair)), CREATE, APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String names(List<Action> actions) {
        return actions.stream().map(Action::toString).collect(Collectors.joining(","));
    }
}
