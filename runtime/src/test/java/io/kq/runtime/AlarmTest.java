package io.kq.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AlarmTest {

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private int rings;
    private final Alarm alarm = new Alarm(loop, () -> rings++);

    private void within(int millis) {
        alarm.arm(clock.nanoTime() + Duration.ofMillis(millis).toNanos(), clock.nanoTime());
    }

    private int ringsAfter(int millis) {
        clock.advance(Duration.ofMillis(millis));
        loop.runDue();
        return rings;
    }

    @Test
    void ringsOnceAtTheEarliestTime() {
        within(5);
        within(1);
        within(3);

        assertThat(ringsAfter(1)).isEqualTo(1);
        assertThat(ringsAfter(10)).isEqualTo(1);
    }

    @Test
    void canBeSetAgainOnceItHasRung() {
        within(1);
        assertThat(ringsAfter(1)).isEqualTo(1);
        within(5);

        assertThat(ringsAfter(4)).isEqualTo(1);
        assertThat(ringsAfter(1)).isEqualTo(2);
    }
}
