package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.raft.CommitProgress.Action;
import io.kq.metadata.raft.CommitProgress.Observation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitProgressTest {

    private final CommitProgress progress = new CommitProgress();
    private Duration electionTimeout = Duration.ofSeconds(1);

    private Action at(long millis, long term, long lastIndex, long commitIndex) {
        return progress.observe(
                new Observation(term, lastIndex, commitIndex, electionTimeout), millis * 1_000_000);
    }

    @Test
    void appendsEmptyEntriesAndThenStepsDown() {
        assertThat(at(0, 1, 5, 4)).isEqualTo(Action.NONE);
        assertThat(at(500, 1, 5, 4)).isEqualTo(Action.APPEND_EMPTY_ENTRY);
        assertThat(at(750, 1, 6, 4)).isEqualTo(Action.NONE);
        assertThat(at(9_500, 1, 6, 4)).isEqualTo(Action.APPEND_EMPTY_ENTRY);
        assertThat(at(10_000, 1, 7, 4)).isEqualTo(Action.STEP_DOWN);
        assertThat(at(11_000, 2, 8, 4)).as("a new term has its own time").isEqualTo(Action.NONE);
    }

    @Test
    void leavesIdleAndBusyLeadersAlone() {
        assertThat(
                        List.of(
                                at(0, 1, 4, 4),
                                at(20_000, 1, 4, 4),
                                at(40_000, 1, 5, 4),
                                at(60_000, 1, 9, 5)))
                .containsOnly(Action.NONE);
    }

    @Test
    void waitsLongerWhileElectionsAreSlow() {
        electionTimeout = Duration.ofSeconds(16);
        at(0, 1, 5, 4);
        assertThat(at(31_000, 1, 5, 4)).isEqualTo(Action.APPEND_EMPTY_ENTRY);
        assertThat(at(32_000, 1, 6, 4)).isEqualTo(Action.STEP_DOWN);
    }
}
