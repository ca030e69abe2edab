package io.kq.broker.membership;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.work.WorkAge;
import org.junit.jupiter.api.Test;

class SessionLossesTest {

    private final SessionLosses losses = new SessionLosses();

    private void loseAt(int... seconds) {
        for (int second : seconds) {
            losses.add(SECONDS.toNanos(second));
        }
    }

    private boolean isOverdueAt(int second) {
        return losses.age(SECONDS.toNanos(second)).filter(WorkAge::isOverdue).isPresent();
    }

    @Test
    void aLongSeriesIsOverdueUntilASessionLasts() {
        loseAt(0, 11, 13, 15, 17, 19);
        assertThat(isOverdueAt(33)).isTrue();
        assertThat(isOverdueAt(34)).isFalse();
        loseAt(34);
        assertThat(isOverdueAt(34)).isFalse();
    }

    @Test
    void aBurstOrARollingRestartIsNot() {
        loseAt(0, 1, 2, 3, 4, 5, 6);
        assertThat(isOverdueAt(20)).isFalse();
        loseAt(100, 110, 120, 130, 140);
        assertThat(isOverdueAt(140)).isFalse();
    }
}
