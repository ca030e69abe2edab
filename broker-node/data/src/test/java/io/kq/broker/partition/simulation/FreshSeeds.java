package io.kq.broker.partition.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Runs new seeds with every focus, continues after a failure, and lists all failures. No build runs
 * it: {@code broker-node/data/simulate.sh} does.
 */
class FreshSeeds {

    private static final long FULL_RUN = 100_000;
    private static final int PROGRESS_EVERY = 10_000;

    /** Faults that are dangerous together. */
    private static final List<String> COMBINATIONS =
            List.of(
                    "TIER,UNCLEAN_ELECTION,RESTORED_VOLUME,KILL",
                    "UNCLEAN_ELECTION,RESTORED_VOLUME,TRIM,KILL",
                    "UNCLEAN_ELECTION,LOST_DISK,TRIM,KILL",
                    "UNCLEAN_ELECTION,RESTORED_VOLUME,LOST_PAGES,TRIM,REASSIGNMENT",
                    "UNCLEAN_ELECTION,KILL,ISOLATE,SLOW_NETWORK",
                    "AUTOMATIC_UNCLEAN_ELECTION,KILL,POWER_CUT,PAUSE",
                    "AUTOMATIC_UNCLEAN_ELECTION,RESTORED_VOLUME,TRIM,KILL",
                    "RESTORED_VOLUME,TRIM,KILL",
                    "RESTORED_VOLUME,LOST_DISK,TRIM,KILL",
                    "RESTORED_VOLUME,LOST_PAGES,TRIM",
                    "RESTORED_VOLUME,SHUTDOWN,POWER_CUT_OF_ALL",
                    "RESTORED_VOLUME,KILL,ISOLATE,SLOW_NETWORK",
                    "RESTORED_VOLUME,KILL,ISOLATE,LATE_IMAGES,PREFERRED_ELECTION",
                    "LOST_LOG_START,TRIM,KILL,POWER_CUT_OF_ALL",
                    "UNCLEAN_ELECTION,FULL_DISK,TRIM,KILL",
                    "POWER_CUT_OF_ALL,TRIM,SLOW_DISK,MIN_ISR",
                    "KILL,TRIM,ISOLATE,SLOW_NETWORK,PREFERRED_ELECTION",
                    "REASSIGNMENT,CANCELLED_REASSIGNMENT,LATE_IMAGES,KILL",
                    "CONTROLLER_CHANGE,LOST_ANSWER,SLOW_QUORUM,KILL");

    private final Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);

    @Test
    void holdTheInvariants() {
        long count = Long.getLong("kq.replication.seeds", FULL_RUN);
        long random = RandomSource.secure().nextInt(1_000_000_000) * 1_000L;
        long first = Long.getLong("kq.replication.first", random);
        Set<Fault> focus = Fault.parse(System.getProperty("kq.replication.focus", ""));

        List<String> failures = run(first, count, focus.isEmpty() ? foci() : List.of(focus));

        System.out.println(failures.size() + " of " + count + " seeds from " + first + " failed");
        assertThat(String.join("\n", failures)).as("the commands that replay failures").isEmpty();
        if (count >= FULL_RUN && focus.isEmpty()) {
            assertThat(seen).containsOnlyKeys(Sometimes.values());
        }
    }

    /** Each single fault once, each combination twice, and random faults for about a tenth. */
    static List<Set<Fault>> foci() {
        List<Set<Fault>> foci = new ArrayList<>();
        Arrays.stream(Fault.values()).forEach(fault -> foci.add(EnumSet.of(fault)));
        COMBINATIONS.forEach(names -> foci.addAll(List.of(Fault.parse(names), Fault.parse(names))));
        for (int i = foci.size() / 9; i > 0; i--) {
            foci.add(Set.of());
        }
        return foci;
    }

    private List<String> run(long first, long count, List<Set<Fault>> foci) {
        System.out.println("Running " + count + " seeds from " + first + ", foci: " + foci.size());
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            Set<Fault> focus = foci.get(Math.floorMod(seed, foci.size()));
            String violation = Schedules.violation(seed, Rules.STANDARD, focus, seen);
            if (violation != null) {
                String names = focus.stream().map(Fault::name).collect(Collectors.joining(","));
                String replay = "broker-node/data/simulate.sh replay " + seed + " " + names;
                System.out.println("Seed " + seed + " failed: " + violation);
                failures.add(replay + "  # " + violation.split(":", -1)[0]);
            }
            if ((seed - first + 1) % PROGRESS_EVERY == 0) {
                System.out.println((seed - first + 1) + " seeds, " + failures.size() + " failed");
            }
        }
        System.out.println("Reached: " + seen);
        return failures;
    }
}
