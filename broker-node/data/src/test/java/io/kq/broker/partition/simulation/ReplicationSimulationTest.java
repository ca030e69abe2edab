package io.kq.broker.partition.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.kq.runtime.Seeds;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The deciding code of replication (leader, follower, controller) through schedules of crashes,
 * cuts and delays. Proves R1 to R3, R5 to R19, M1 to M4, M6 and M9 after every event, and after the
 * faults that all becomes well.
 */
class ReplicationSimulationTest {

    private static final long SEEDS = Long.getLong("kq.replication.seeds", Seeds.count(1_000));
    private static final long FIRST = Long.getLong("kq.replication.first", 1);
    private static final long HALTING_SEED = 169;
    private static final int TOLD_EVERY = 10_000;

    @Test
    void holdsItsInvariantsThroughAnySchedule() {
        Long fixed = Long.getLong("kq.replication.seed");
        if (fixed != null) {
            Schedules.replay(fixed, Rules.STANDARD);
            return;
        }
        Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            Schedules.run(seed, Rules.STANDARD, seen);
            if ((seed - FIRST + 1) % TOLD_EVERY == 0) {
                System.out.println("seeds " + FIRST + " to " + seed + ": " + seen);
            }
        }
        if (!Seeds.isQuick()) {
            assertThat(seen.keySet()).containsAll(EnumSet.complementOf(Sometimes.needingAFocus()));
        }
    }

    @Test
    @Tag("heavy")
    void holdsItsInvariantsThroughAutomaticUncleanElections() {
        Set<Fault> focus =
                EnumSet.of(
                        Fault.AUTOMATIC_UNCLEAN_ELECTION, Fault.KILL, Fault.POWER_CUT, Fault.PAUSE);
        Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);
        for (long seed = FIRST; seed < FIRST + Math.max(50, SEEDS / 10); seed++) {
            Schedules.run(seed, Rules.STANDARD, focus, seen);
        }
        assertThat(seen).containsKey(Sometimes.LED_BY_AN_AUTOMATIC_UNCLEAN_ELECTION);
    }

    /** Together these have undone deletions, and lost records that a replica still had. */
    @Test
    @Tag("heavy")
    void holdsItsInvariantsThroughRestoredVolumesDeletionsAndUncleanElections() {
        Set<Fault> focus = Fault.parse("UNCLEAN_ELECTION,RESTORED_VOLUME,TRIM,KILL");
        Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);
        for (long seed = 500_001; seed <= 500_000 + Math.max(200, SEEDS / 4); seed++) {
            Schedules.run(seed, Rules.STANDARD, focus, seen);
        }
        assertThat(seen).containsKey(Sometimes.LEFT_TO_THE_OPERATOR);
    }

    /** The local start moves, and the log start stays. */
    @Test
    @Tag("heavy")
    void holdsItsInvariantsWithARemoteTier() {
        assertThat(
                        run(
                                "TIER,UNCLEAN_ELECTION,RESTORED_VOLUME,KILL",
                                Math.max(100, (int) SEEDS / 10)))
                .containsKey(Sometimes.RESTARTED_AT_THE_TIERS_END);
    }

    @Test
    @Tag("heavy")
    void holdsItsInvariantsThroughLostSegments() {
        assertThat(run("LOST_LOG_START,TRIM,KILL,POWER_CUT_OF_ALL", 100))
                .containsKey(Sometimes.LED_BY_THE_LARGEST_LOG);
    }

    /** The winner of one unclean election has lost segments that the winner of the next one has. */
    @Test
    @Tag("heavy")
    void lostSegmentsAreNoDeletionAfterASecondUncleanElection() {
        assertThat(run("LOST_LOG_START,UNCLEAN_ELECTION,KILL", 200))
                .containsKey(Sometimes.LED_BY_THE_LARGEST_LOG);
    }

    @Test
    void anInferredLogStartIsNotSavedAsAHighWatermark() {
        Set<Fault> focus = Fault.parse("LOST_LOG_START,TRIM,KILL,POWER_CUT_OF_ALL");

        assertThat(
                        Schedules.violation(
                                8_000_232, Rules.STANDARD, focus, new EnumMap<>(Sometimes.class)))
                .isNull();
    }

    /**
     * In the first a restored record is acknowledged again. In the second only an absent replica
     * has the oldest records.
     */
    @ParameterizedTest
    @ValueSource(longs = {20_005_706, 40_093_706})
    void holdsItsInvariantsThroughRareLossesOfOldestRecords(long seed) {
        Set<Fault> focus = Fault.parse("LOST_LOG_START,TRIM,KILL,POWER_CUT_OF_ALL");

        assertThat(Schedules.violation(seed, Rules.STANDARD, focus, new EnumMap<>(Sometimes.class)))
                .isNull();
    }

    /** Both replicas are restored to before an unclean election, and one has a deletion. */
    @Test
    void aCopyFromBeforeAnUncleanElectionDoesNotUndoADeletion() {
        Set<Fault> focus = Fault.parse("LOST_PAGES,RESTORED_VOLUME,TRIM");

        assertThat(
                        Schedules.violation(
                                71_073_948, Rules.STANDARD, focus, new EnumMap<>(Sometimes.class)))
                .isNull();
    }

    /** The winner has not saved its mark, and the other replica has deleted some of its records. */
    @Test
    void aCrashRightAfterAnUncleanElectionNeedsNoSecondOne() {
        Set<Fault> focus = Fault.parse("KILL,FULL_DISK,UNCLEAN_ELECTION,TRIM");

        assertThat(
                        Schedules.violation(
                                549_805_565_384L,
                                Rules.STANDARD,
                                focus,
                                new EnumMap<>(Sometimes.class)))
                .isNull();
    }

    @Test
    void holdsItsInvariantsThroughUncleanElectionsOnFullDisks() {
        assertThat(run("UNCLEAN_ELECTION,FULL_DISK,TRIM,KILL", 100))
                .containsKey(Sometimes.LED_WITHOUT_A_MARK);
    }

    /**
     * The first seed reaches it. Schedules shift with the controller's decisions, so the following
     * ones stand in for it.
     */
    @Test
    void reachesAFollowerThatKeepsRecordsWhichItsLeaderHasLost() {
        Set<Fault> focus =
                Fault.parse("RESTORED_VOLUME,LOST_DISK,PREFERRED_ELECTION,BROKEN_CONNECTION");
        Sometimes kept = Sometimes.KEPT_RECORDS_THAT_THE_LEADER_LOST;
        Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);
        for (long seed = HALTING_SEED;
                seed < HALTING_SEED + 2_000 && !seen.containsKey(kept);
                seed++) {
            Schedules.run(seed, Rules.STANDARD, focus, seen);
        }
        assertThat(seen).containsKey(kept);
    }

    private static Map<Sometimes, Integer> run(String focus, int seeds) {
        Map<Sometimes, Integer> seen = new EnumMap<>(Sometimes.class);
        for (long seed = 1; seed <= seeds; seed++) {
            Schedules.run(seed, Rules.STANDARD, Fault.parse(focus), seen);
        }
        return seen;
    }

    /**
     * Seeds that have broken R6, R7 and R17: a log comparison elected a replica that had followed
     * nobody since an unclean election. Schedules shift with the controller's decisions, so {@code
     * ReadRoutingTest} pins the rule itself.
     */
    @ParameterizedTest
    @ValueSource(longs = {1142, 1328, 1515, 1827, 1877})
    void holdsItsInvariantsWhenALogFromBeforeAnUncleanElectionLeadsAgain(long seed) {
        Set<Fault> focus =
                EnumSet.of(Fault.UNCLEAN_ELECTION, Fault.KILL, Fault.ISOLATE, Fault.SLOW_NETWORK);

        assertThatNoException()
                .isThrownBy(() ->
                        Schedules.run(seed, Rules.STANDARD, focus, new EnumMap<>(Sometimes.class)));
    }

    @Test
    void aScheduleIsAFunctionOfItsSeed() {
        Map<Sometimes, Integer> once = new EnumMap<>(Sometimes.class);
        Map<Sometimes, Integer> again = new EnumMap<>(Sometimes.class);
        for (long seed = 1; seed <= 10; seed++) {
            Schedules.run(seed, Rules.STANDARD, once);
            Schedules.run(seed, Rules.STANDARD, again);
        }
        assertThat(again).isEqualTo(once);
    }
}
