package io.kq.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CoverageTest {
    private static final int ACTIONS = Action.values().length;

    @Test
    void theShortestPlanHasEveryAction() {
        assertThat(new Coverage().plan(RandomSource.seeded(1), ACTIONS))
                .containsExactlyInAnyOrder(Action.values());
    }

    @Test
    void plansCoverAllPairsInFewMoreStepsThanThereArePairs() {
        Coverage coverage = new Coverage();
        List<List<Action>> pairs = new ArrayList<>();
        for (int seed = 0; !coverage.isComplete(); seed++) {
            List<Action> plan = coverage.plan(RandomSource.seeded(seed), 20);
            coverage.add(plan);
            for (int i = 1; i < plan.size(); i++) {
                pairs.add(plan.subList(i - 1, i + 1));
            }
            assertThat(pairs).hasSizeLessThan(ACTIONS * ACTIONS * 11 / 10);
        }
        Set<List<Action>> distinct = new HashSet<>(pairs);
        assertThat(distinct).hasSize(ACTIONS * ACTIONS);
    }
}
