package io.kq.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final ManualClock clock = new ManualClock();
    private final Heartbeats heartbeats = new Heartbeats(clock, INTERVAL);

    @BeforeEach
    void hear() {
        heartbeats.heard();
    }

    /** How long the coordinator is silent before it counts as lost, looked at so often. */
    private Duration patience(Duration every) {
        Duration silent = Duration.ZERO;
        while (!heartbeats.isSilent(clock.nanoTime())) {
            assertThat(silent).isLessThan(Duration.ofMinutes(1));
            clock.advance(every);
            silent = silent.plus(every);
        }
        return silent;
    }

    @Test
    void coordinatorThatMissesHeartbeatsIsLost() {
        assertThat(patience(Duration.ofMillis(100))).isEqualTo(Duration.ofMillis(2_500));
    }

    @Test
    void ownStandstillIsNotTheCoordinatorsSilence() {
        clock.advance(Duration.ofSeconds(40));
        assertThat(heartbeats.isSilent(clock.nanoTime())).isFalse();
        assertThat(patience(Duration.ofMillis(100))).isEqualTo(Duration.ofMillis(2_500));
    }

    @Test
    void processThatIsAlwaysLateLeavesALostCoordinatorToo() {
        assertThat(patience(Duration.ofMillis(400))).isLessThan(Duration.ofSeconds(6));
    }
}
