package io.kq.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    @Test
    void anyTwentyConsecutiveSeedsHaveEveryOperationWithBothMinIsrs() {
        for (long first = -25; first < 25; first++) {
            List<Schedule> twenty =
                    LongStream.range(first, first + 20).mapToObj(Schedule::of).toList();
            for (Operation operation : Schedule.FEATURED) {
                assertThat(twenty.stream().filter(each -> each.has(operation)))
                        .as("%s from seed %d", operation, first)
                        .extracting(Schedule::minIsr)
                        .contains(1, 2);
            }
        }
    }

    @Test
    void scheduleDependsOnlyOnItsSeedAndHasAKill() {
        for (long seed = 0; seed < 100; seed++) {
            Schedule schedule = Schedule.of(seed);
            assertThat(schedule).isEqualTo(Schedule.of(seed));
            assertThat(schedule.has(Operation.KILL)).isTrue();
            for (Schedule.Step step : schedule.steps()) {
                assertThat(List.of(step.victim(), step.second(), step.third()))
                        .containsExactlyInAnyOrder(0, 1, 2);
            }
        }
    }
}
