package io.kq.broker.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.continuity.SimulatedVoter.Volume;
import io.kq.runtime.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Seeded schedules of kills, starts, lag and restored volumes, with two to five voters. */
class ContinuitySimulationTest {

    private static final int SEEDS = 60;
    private static final int ROUNDS = 3;
    private static final int FAULTS = 25;

    @Test
    void witnessedRollbackLosesNothingAndHeals() {
        seeds().forEach(seed ->
                assertThat(runWithRollbacks(seed, false).lostEntries)
                        .as("-Dkq.seed=" + seed)
                        .isFalse());
    }

    @Test
    void theSameSchedulesLoseEntriesWithoutTheGuard() {
        assertThat(LongStream.range(0, SEEDS).anyMatch(s -> runWithRollbacks(s, true).lostEntries))
                .isTrue();
    }

    @Test
    void withoutARollbackEveryMajorityStarts() {
        seeds().forEach(ContinuitySimulationTest::runWithoutRollback);
    }

    private static LongStream seeds() {
        Long only = Long.getLong("kq.seed");
        return only == null ? LongStream.range(0, Seeds.count(SEEDS)) : LongStream.of(only);
    }

    private static SimulatedVoters runWithRollbacks(long seed, boolean unguarded) {
        SimulatedVoters world = new SimulatedVoters(2 + (int) (seed % 4), seed);
        world.voters.forEach(voter -> voter.olderVersion = unguarded);
        for (int round = 0; round < ROUNDS; round++) {
            int id = world.random.nextInt(world.voters.size());
            Volume copy = world.voter(id).volume;
            // The guarantee needs witnesses: the others see the voter run on after the copy.
            heal(world, seed);
            faults(world);
            world.kill(id);
            world.voter(id).volume = copy;
            faults(world);
            heal(world, seed);
        }
        return world;
    }

    private static void runWithoutRollback(long seed) {
        SimulatedVoters world = new SimulatedVoters(2 + (int) (seed % 4), seed);
        for (int round = 0; round < 4 * ROUNDS; round++) {
            faults(world);
            world.runSeconds(3);
            long up = world.voters.stream().filter(SimulatedVoter::isUp).count();
            if (up >= world.majority()) {
                assertThat(world.voting()).as("-Dkq.seed=" + seed).hasSize((int) up);
            }
            assertThat(world.voters)
                    .as("-Dkq.seed=" + seed)
                    .noneMatch(voter -> voter.admitted.isCompletedExceptionally())
                    .noneMatch(voter -> voter.volume.marks().isRolledBack());
        }
    }

    private static void faults(SimulatedVoters world) {
        for (int fault = 0; fault < FAULTS; fault++) {
            int id = world.random.nextInt(world.voters.size());
            if (world.random.nextInt(4) == 0) {
                world.lagging = world.random.nextInt(2) == 0 ? id : -1;
            } else if (world.voter(id).isUp()) {
                world.kill(id);
            } else {
                world.start(id);
            }
            for (int step = world.random.nextInt(12); step > 0; step--) {
                world.step();
            }
        }
    }

    private static void heal(SimulatedVoters world, long seed) {
        world.lagging = -1;
        world.startAll();
        world.runSeconds(8);
        assertThat(world.voting()).as("-Dkq.seed=" + seed).hasSameSizeAs(world.voters);
    }
}
