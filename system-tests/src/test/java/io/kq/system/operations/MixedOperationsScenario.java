package io.kq.system.operations;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kq.system.harness.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs {@code -Dkq.seeds} schedules from the seed {@code -Dkq.seed} on. {@code
 * -Dkq.operations=KILL,MOVE_PORTS} replaces the operations that the seeds choose. Too long for
 * every build, so it is not named like a test: {@code system-tests/operations.sh} runs it.
 */
class MixedOperationsScenario {

    @TestFactory
    Stream<DynamicTest> clusterHealsAndLosesNothing() {
        long first = Long.getLong("kq.seed", 1);
        return LongStream.range(first, first + Long.getLong("kq.seeds", 1))
                .mapToObj(MixedOperationsScenario::schedule)
                .map(schedule -> dynamicTest(schedule.toString(), () -> run(schedule)));
    }

    private static Schedule schedule(long seed) {
        String chosen = System.getProperty("kq.operations", "");
        return chosen.isEmpty()
                ? Schedule.of(seed)
                : Schedule.of(
                        seed, Arrays.stream(chosen.split(",")).map(Operation::valueOf).toList());
    }

    private static void run(Schedule schedule) throws IOException {
        Path directory = Files.createTempDirectory("kq-operations-" + schedule.seed() + "-");
        System.out.println("schedule " + schedule);
        try {
            ScheduleRun.run(schedule, directory);
        } catch (Exception | AssertionError e) {
            String failure = schedule + "; logs, data and history are kept in " + directory;
            System.out.println("FAIL " + failure);
            throw new AssertionError(failure, e);
        }
        System.out.println("ok   " + schedule);
        FileTrees.delete(directory);
    }
}
