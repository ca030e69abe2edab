package io.kq.broker.request.transaction.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.kq.runtime.Mutant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/**
 * Invariants T1 to T7 under seeded faults. {@code -Dkq.transaction.seeds=N} runs more seeds, from
 * {@code -Dkq.transaction.first=N} on, and {@code -Dkq.seed=N} repeats one.
 */
class ExactlyOnceSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.transaction.seeds", 200);
    private static final long FIRST_SEED = Long.getLong("kq.transaction.first", 1);

    /** The search for a planted bug stops at the first seed that shows it. */
    private static final int SEARCH_SEEDS_MAX = 2_000;

    private static final Logger COORDINATOR_LOG =
            (Logger) LoggerFactory.getLogger("io.kq.metadata");

    @BeforeAll
    static void silenceTheCoordinators() {
        COORDINATOR_LOG.setLevel(Level.ERROR);
    }

    @AfterAll
    static void restoreTheLog() {
        COORDINATOR_LOG.setLevel(null);
    }

    @Test
    void holdsItsInvariantsUnderFaults() {
        Long only = Long.getLong("kq.seed");
        if (only != null) {
            run(only);
            return;
        }
        Map<String, Integer> events = new TreeMap<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            run(seed).events().forEach((event, count) -> events.merge(event, count, Integer::sum));
            if (seed % 1_000 == 0) {
                System.out.println("seeds " + FIRST_SEED + " to " + seed + " passed");
            }
        }
        System.out.println(SEEDS + " seeds: " + events);
        assertThat(events.get("a commit")).isGreaterThan(10 * SEEDS);
        assertThat(events)
                .containsKeys(
                        "an abort",
                        "a timeout",
                        "a truncation",
                        "a leader that lacks a marker",
                        "a new producer id",
                        "an unstable offset",
                        "a marker for a deleted topic",
                        "a request to a deposed coordinator",
                        "a failover while markers are written",
                        "a late marker during the next transaction",
                        "a producer that ends with FENCED_PRODUCER_EPOCH",
                        "a transaction that fails with FENCED_MEMBER_EPOCH",
                        "a transaction that fails with UNKNOWN_PRODUCER_ID");
    }

    private static History run(long seed) {
        History history;
        try {
            history = new TransactionSimulation(seed, Bug.NONE).run();
        } catch (RuntimeException crash) {
            throw new AssertionError("-Dkq.seed=" + seed, crash);
        }
        assertThat(history.violations()).as("-Dkq.seed=" + seed).isEmpty();
        return history;
    }

    @Test
    void aSeedRepeatsItself() {
        assertThat(run(7).events()).isEqualTo(run(7).events());
    }

    @ParameterizedTest
    @EnumSource(value = Bug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    @Tag("slow")
    void findsAPlantedBug(Bug bug) throws Exception {
        OptionalLong seed = Mutant.call(bug.edits(), () -> firstSeedThatFinds(bug));
        System.out.println(bug + ": " + seed);
        assertThat(seed).as("a seed that breaks " + bug.invariant).isPresent();
    }

    private static OptionalLong firstSeedThatFinds(Bug bug) {
        return LongStream.rangeClosed(1, SEARCH_SEEDS_MAX)
                .filter(seed ->
                        new TransactionSimulation(seed, bug)
                                .run().violations().stream()
                                        .anyMatch(found -> found.startsWith(bug.invariant)))
                .findFirst();
    }
}
