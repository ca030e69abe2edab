package io.kq.broker.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.Seeds;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class ShareSimulationTest {

    private static final int SEEDS_FOR_A_BUG = 500;

    @Test
    void noRecordIsLostHeldTwiceOrDeliveredAfterItsAccept() {
        Long only = Long.getLong("kq.seed");
        LongStream seeds =
                only != null
                        ? LongStream.of(only)
                        : LongStream.range(
                                0, Integer.getInteger("kq.share.seeds", Seeds.countCostly(300)));
        seeds.forEach(seed -> {
            try {
                new ShareSimulation(seed, PlantedBug.NONE).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dkq.seed=" + seed + ": " + e.getMessage(), e);
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> everyPlantedBugIsDetected() {
        return Stream.of(PlantedBug.values())
                .filter(bug -> bug != PlantedBug.NONE)
                .map(bug ->
                        DynamicTest.dynamicTest(
                                bug.name(),
                                () ->
                                        assertThat(
                                                        LongStream.range(0, SEEDS_FOR_A_BUG)
                                                                .anyMatch(seed -> fails(seed, bug)))
                                                .isTrue()));
    }

    private static boolean fails(long seed, PlantedBug bug) {
        try {
            new ShareSimulation(seed, bug).run();
            return false;
        } catch (AssertionError detected) {
            return true;
        }
    }
}
