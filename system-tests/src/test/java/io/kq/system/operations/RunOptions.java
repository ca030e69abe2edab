package io.kq.system.operations;

import io.kq.system.faults.transaction.TransactionClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The command line of a fault run.
 *
 * @param distribution the directory of the kq that the nodes run; empty: this build
 */
record RunOptions(Schedule schedule, Optional<Path> distribution) {
    private static final List<String> NAMES =
            List.of(
                    "--schedule",
                    "--seed",
                    "--features",
                    "--client",
                    "--operations",
                    "--distribution");

    /**
     * Throws IllegalArgumentException if an argument is invalid. Of a repeated option the last
     * counts.
     */
    static RunOptions parse(List<String> arguments, boolean asRoot) {
        Map<String, String> options = new HashMap<>();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("'" + argument + "' is not --OPTION=VALUE");
            }
            options.put(Schedule.find(NAMES, pair[0]), pair[1]);
        }
        Function<String, Optional<String>> given = name -> Optional.ofNullable(options.get(name));
        long seed = given.apply("--seed").map(Long::parseLong).orElse(1L);
        Map<String, Schedule> named = Schedule.named(seed);
        Schedule base =
                given.apply("--schedule")
                        .map(name -> named.get(Schedule.find(named.keySet(), name)))
                        .orElseGet(() -> Schedule.of(seed, asRoot));
        List<Operation> operations =
                given.apply("--operations")
                        .map(names -> Schedule.select(Operations.ALL, names))
                        .orElse(base.operations());
        List<Feature> features =
                given.apply("--features")
                        .map(names -> Schedule.select(List.of(Feature.values()), names))
                        .orElseGet(() -> compatible(base, operations));
        TransactionClient client =
                given.apply("--client")
                        .map(name -> Schedule.find(List.of(TransactionClient.values()), name))
                        .orElse(base.client());
        Schedule schedule = new Schedule(seed, Set.copyOf(features), client, operations);
        if (!asRoot && schedule.features().stream().anyMatch(Feature::needsRoot)) {
            throw new IllegalArgumentException(
                    "network and disk faults need root, unshare, nft, ss and mkfs.ext4, and cannot"
                            + " run with s3");
        }
        if (schedule.has(Feature.UPGRADED) && given.apply("--distribution").isEmpty()) {
            throw new IllegalArgumentException(
                    "upgraded needs a release as --distribution, which"
                            + " system-tests/release/faults-after-upgrade.sh builds");
        }
        return new RunOptions(schedule, given.apply("--distribution").map(Path::of));
    }

    private static List<Feature> compatible(Schedule base, List<Operation> operations) {
        return base.features().stream()
                .filter(feature ->
                        !feature.needsRoot()
                                && operations.stream()
                                        .noneMatch(one -> one.excludes().contains(feature)))
                .toList();
    }
}
