package io.kq.metadata.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Mutant;
import io.kq.runtime.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Invariants C1 to C6 under seeded faults. {@code -Dkq.classic.seeds=N} runs more seeds, and {@code
 * -Dkq.seed=N} repeats one.
 */
class ClassicSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.classic.seeds", Seeds.count(200));

    /** The search for a planted bug stops at the first seed that shows it. */
    private static final int SEARCH_SEEDS_MAX = 2_000;

    @Test
    void holdsItsInvariantsUnderFaults() {
        Long only = Long.getLong("kq.seed");
        long[] seeds =
                only == null ? LongStream.rangeClosed(1, SEEDS).toArray() : new long[] {only};
        long generations = 0;
        long commits = 0;
        for (long seed : seeds) {
            ClassicHistory history = run(seed);
            assertThat(history.violations()).as("-Dkq.seed=" + seed).isEmpty();
            generations += history.generations();
            commits += history.acknowledgedCommits();
        }
        assertThat(generations).as("generations").isGreaterThan(3L * seeds.length);
        assertThat(commits).as("acknowledged commits").isGreaterThan(5L * seeds.length);
    }

    private static ClassicHistory run(long seed) {
        try {
            return new ClassicSimulation(seed, false).run();
        } catch (RuntimeException crash) {
            throw new AssertionError("-Dkq.seed=" + seed, crash);
        }
    }

    private static boolean finds(boolean losesLastEntry, String violation) {
        return LongStream.rangeClosed(1, SEARCH_SEEDS_MAX)
                .mapToObj(seed -> new ClassicSimulation(seed, losesLastEntry).run())
                .anyMatch(history -> history.violations().contains(violation));
    }

    private static void assertFinds(ClassicBug bug, String violation) throws Exception {
        assertThat(Mutant.call(bug.edit(), () -> finds(false, violation))).as(violation).isTrue();
    }

    @Test
    @Tag("heavy")
    void findsASecondAssignmentInAGeneration() throws Exception {
        assertFinds(ClassicBug.EVERY_LEADER_SYNC_ASSIGNS, "C1: two assignments in one generation");
    }

    @Test
    @Tag("heavy")
    void findsAFollowerThatDoesNotWaitForTheLeader() throws Exception {
        assertFinds(
                ClassicBug.FOLLOWERS_DO_NOT_WAIT_FOR_THE_LEADER,
                "C1: a member did not get its own assignment");
    }

    @Test
    @Tag("heavy")
    void findsAGenerationThatIsUsedAgain() throws Exception {
        assertFinds(ClassicBug.GENERATION_RESTARTS_WHEN_EMPTY, "C2: the generation went back");
        assertFinds(
                ClassicBug.GENERATION_RESTARTS_WHEN_EMPTY,
                "C1: two leaders or protocols in one generation");
    }

    @Test
    @Tag("heavy")
    void findsARequestThatIsNeverAnswered() throws Exception {
        assertFinds(ClassicBug.FENCED_REQUESTS_ARE_DROPPED, "C3: a request was never answered");
    }

    @Test
    void findsACommitThatAFailoverLoses() {
        assertThat(finds(true, "C4: an acknowledged commit was lost")).isTrue();
    }

    @Test
    @Tag("heavy")
    void findsACommitOfAnOldGeneration() throws Exception {
        assertFinds(ClassicBug.COMMIT_IGNORES_THE_GENERATION, "C5: a fenced member committed");
    }

    @Test
    @Tag("heavy")
    void findsPendingIdsThatKeepAGroupFromBecomingEmpty() throws Exception {
        assertFinds(ClassicBug.PENDING_IDS_BLOCK_EXPIRY, "C6: the group did not become empty");
    }
}
