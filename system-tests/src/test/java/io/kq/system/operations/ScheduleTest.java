package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    private static Schedule parse(String line, boolean asRoot) {
        return RunOptions.parse(List.of(line.split(" ", -1)), asRoot).schedule();
    }

    private static List<Schedule> seeds(long first, int count, boolean asRoot) {
        return LongStream.range(first, first + count)
                .mapToObj(seed -> Schedule.of(seed, asRoot))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSeedsOfEachCycleHaveEveryOperation(boolean asRoot) {
        for (long first = -100; first < 100; first += Schedule.SEEDS_PER_CYCLE) {
            assertThat(
                            seeds(first, Schedule.SEEDS_PER_CYCLE, asRoot).stream()
                                    .flatMap(one -> one.operations().stream()))
                    .hasSameElementsAs(Schedule.choices(asRoot));
        }
    }

    @Test
    void everyOperationMeetsEveryFeatureThatItAllowsAndNoShortTimeouts() {
        List<Schedule> schedules = seeds(0, 1000, true);
        for (Operation operation : Schedule.choices(true)) {
            Set<Feature> allowed = Feature.optional();
            allowed.removeAll(operation.excludes());
            assertThat(
                            schedules.stream()
                                    .filter(one -> one.operations().contains(operation))
                                    .flatMap(one -> one.features().stream()))
                    .as(operation.name())
                    .containsAll(allowed)
                    .doesNotContain(Feature.SHORT_TIMEOUTS);
        }
    }

    @Test
    void someSeedsWithQueuesHaveTheOrderedOne() {
        assertThat(seeds(0, Schedule.SEEDS_PER_CYCLE, true))
                .filteredOn(one -> one.has(Feature.ORDERED_QUEUE))
                .isNotEmpty()
                .allMatch(one -> one.has(Feature.QUEUES));
    }

    @Test
    void aScheduleIsRepeatedByItsSeedAndByItsPrintedArguments() {
        for (Schedule schedule : seeds(0, 100, true)) {
            assertThat(parse("--seed=" + schedule.seed(), true)).isEqualTo(schedule);
            assertThat(parse(schedule.toString(), true)).isEqualTo(schedule);
            for (Schedule.Step step : schedule.steps()) {
                assertThat(List.of(step.victim(), step.second(), step.third()))
                        .containsExactlyInAnyOrder(0, 1, 2);
            }
        }
    }

    @Test
    void everyOperationIsInANamedSchedule() {
        assertThat(Schedule.named(1).values().stream().flatMap(one -> one.operations().stream()))
                .hasSameElementsAs(Operations.ALL);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--operations=kil | is not one of [kill,",
                "--sed=1 | is not one of [--schedule,",
                "short | is not --OPTION=VALUE",
                "--schedule=network | need root",
                "--schedule=upgraded | needs a release as --distribution",
                "--schedule=one-node | need root",
                "--operations=one-node-kill,kill | cannot run with others",
                "--operations=one-node-kill --features=tls | cannot run with tls",
                "--operations=lose-tail --features=fsync | lose-tail cannot run with fsync",
                "--features= --operations=transaction-restore,kill | must be the last"
            })
    void rejectsWhatCannotRun(String line, String message) {
        assertThatThrownBy(() -> parse(line, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
