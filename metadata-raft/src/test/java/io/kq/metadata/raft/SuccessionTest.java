package io.kq.metadata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.raft.Succession.Observation;
import io.kq.metadata.raft.Succession.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SuccessionTest {

    private static final Duration TURN = Duration.ofMillis(100);
    private static final long TERM = 7;

    private static final Succession FIRST = new Succession(TERM, 0, 2, TURN);
    private static final Succession SECOND = new Succession(TERM, 1, 2, TURN);

    private static Observation leaderless(Duration quiet) {
        return new Observation(TERM, false, false, quiet);
    }

    @Test
    void noTwoSuccessorsShareATurnAndNoTurnIsUnused() {
        List<String> voters = List.of("4-a", "0-b", "12-c", "3-d");
        for (int rotation : List.of(0, 1, -1, 7, Integer.MIN_VALUE, Integer.MAX_VALUE)) {
            List<Duration> starts = new ArrayList<>();
            for (String self : voters) {
                // Each lists the voters in another order.
                List<String> known = new ArrayList<>(voters);
                known.remove(self);
                known.add(self);
                Succession succession = Succession.of(TERM, self, known, rotation, TURN);
                starts.add(succession.turnStart(0));
                starts.add(succession.turnStart(1));
            }
            assertThat(starts)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, 8).mapToObj(TURN::multipliedBy).toList());
        }
    }

    @Test
    void groupsHaveDifferentFirstSuccessors() {
        List<String> voters = List.of("a", "b");
        assertThat(Succession.of(TERM, "a", voters, 0, TURN).rank()).isZero();
        assertThat(Succession.of(TERM, "b", voters, 1, TURN).rank()).isZero();
    }

    @Test
    void firstSuccessorStandsAtOnce() {
        assertThat(FIRST.turnStart(0)).isZero();
        assertThat(FIRST.step(0, leaderless(Duration.ZERO))).isEqualTo(Step.STAND);
    }

    @Test
    void laterSuccessorStandsUnlessItHasJustGrantedAPreVote() {
        assertThat(SECOND.step(0, leaderless(TURN))).isEqualTo(Step.STAND);
        assertThat(SECOND.step(0, leaderless(TURN.minusMillis(1)))).isEqualTo(Step.PASS);
    }

    @Test
    void candidateOrWritingFollowerPasses() {
        assertThat(FIRST.step(0, new Observation(TERM, false, true, TURN))).isEqualTo(Step.PASS);
    }

    @Test
    void endsWithALeaderANewTermOrTheSecondRound() {
        assertThat(FIRST.step(0, new Observation(TERM, true, false, TURN))).isEqualTo(Step.END);
        assertThat(FIRST.step(0, new Observation(TERM + 1, false, false, TURN)))
                .isEqualTo(Step.END);
        assertThat(FIRST.step(1, leaderless(TURN))).isEqualTo(Step.STAND);
        assertThat(FIRST.step(2, leaderless(TURN))).isEqualTo(Step.END);
    }
}
