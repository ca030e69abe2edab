package io.kq.system.operator;

import io.kq.system.harness.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The arguments of {@code system-tests/operator-run.sh}.
 *
 * @param actions empty: the seed chooses them
 * @param passed the file that lists the pairs that have passed
 */
record RunOptions(
        boolean allPairs,
        long seed,
        int steps,
        List<Action> actions,
        int nodes,
        Path distribution,
        Optional<Path> passed) {

    private static final Set<String> NAMES =
            Set.of("--seed", "--steps", "--actions", "--nodes", "--distribution", "--passed");

    /** Throws an {@link IllegalArgumentException} that names the wrong argument. */
    static RunOptions parse(List<String> arguments) {
        Map<String, String> given = new HashMap<>();
        for (String argument : arguments) {
            String[] parts = argument.split("=", 2);
            if (parts.length == 2 && NAMES.contains(parts[0])) {
                given.put(parts[0], parts[1]);
            } else {
                require(argument.equals("pairs"), "'" + argument + "' is not an option");
            }
        }
        RunOptions options =
                new RunOptions(
                        arguments.contains("pairs"),
                        number(given, "--seed", 0),
                        Math.toIntExact(number(given, "--steps", Action.values().length)),
                        Optional.ofNullable(given.get("--actions")).stream()
                                .flatMap(names -> Arrays.stream(names.split(",", -1)))
                                .map(Action::parse)
                                .toList(),
                        Math.toIntExact(number(given, "--nodes", 1)),
                        Optional.ofNullable(given.get("--distribution"))
                                .map(Path::of)
                                .orElseGet(Distribution::home),
                        Optional.ofNullable(given.get("--passed")).map(Path::of));
        require(options.steps >= 2, "--steps must be at least 2");
        require(options.nodes == 1 || options.nodes == 3, "--nodes must be 1 or 3");
        require(!options.allPairs || options.actions.isEmpty(), "pairs excludes --actions");
        require(
                options.distribution.isAbsolute()
                        && Files.isExecutable(options.distribution.resolve("bin/kq")),
                "--distribution must be an absolute directory with bin/kq");
        require(
                options.passed.map(Path::isAbsolute).orElse(true),
                "--passed must be an absolute path");
        return options;
    }

    private static long number(Map<String, String> given, String name, int otherwise) {
        String text = given.getOrDefault(name, Integer.toString(otherwise));
        require(text.matches("\\d{1,9}"), name + " must have up to 9 digits, not '" + text + "'");
        return Long.parseLong(text);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
