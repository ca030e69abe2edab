package io.kq.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CatchUpPaceTest {

    private static final long KIB = 1 << 10;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private int read;

    private CatchUpPace pace(long bytesPerSecond) {
        CatchUpPace pace = new CatchUpPace(timers, clock);
        pace.change(bytesPerSecond);
        return pace;
    }

    private void ask(CatchUpPace pace, int pieces) {
        for (int i = 0; i < pieces; i++) {
            pace.request(100 * KIB, () -> read++);
        }
    }

    private int readAfter(Duration time) {
        for (long i = 0; i < time.toMillis(); i++) {
            clock.advance(Duration.ofMillis(1));
            timers.runDue();
        }
        return read;
    }

    @Test
    void readersShareWhatASecondMayTake() {
        CatchUpPace pace = pace(1000 * KIB);
        ask(pace, 100);
        assertThat(readAfter(Duration.ofSeconds(1))).isBetween(10, 12);
        assertThat(readAfter(Duration.ofSeconds(4))).isBetween(50, 52);
        assertThat(readAfter(Duration.ofSeconds(10))).isEqualTo(100);
    }

    @Test
    void aPauseIsNotSavedUp() {
        CatchUpPace pace = pace(1000 * KIB);
        assertThat(readAfter(Duration.ofHours(1))).isZero();
        ask(pace, 100);
        assertThat(read).isLessThanOrEqualTo(2);
        assertThat(readAfter(Duration.ofSeconds(1))).isBetween(10, 12);
    }

    @Test
    void whoeverWaitsIsHeldToTheNewPaceAtOnce() {
        CatchUpPace pace = pace(1);
        ask(pace, 101);
        assertThat(readAfter(Duration.ofHours(1))).isEqualTo(1);
        pace.change(1000 * KIB);
        assertThat(readAfter(Duration.ofSeconds(1))).isBetween(10, 13);
        pace.change(0);
        assertThat(read).isEqualTo(101);
        pace.change(1000 * KIB);
        ask(pace, 100);
        assertThat(readAfter(Duration.ofSeconds(1)) - 101).isBetween(10, 12);
    }

    @Test
    void aSmallReadGivesBackWhatItReserved() {
        CatchUpPace pace = pace(1000 * KIB);
        for (int i = 0; i < 50; i++) {
            CatchUpPace.Permit permit = pace.request(256 * KIB, () -> {});
            assertThat(permit.isGranted()).isTrue();
            permit.settle(KIB);
        }
    }

    @Test
    void aBatchAboveTheReservationIsChargedInFull() {
        CatchUpPace pace = pace(1000 * KIB);
        pace.request(100 * KIB, () -> {}).settle(5000 * KIB);
        ask(pace, 1);
        assertThat(readAfter(Duration.ofMillis(4_800))).isZero();
        assertThat(readAfter(Duration.ofMillis(200))).isOne();
    }

    @Test
    void aWithdrawnRequestCostsNothing() {
        CatchUpPace pace = pace(1000 * KIB);
        ask(pace, 2);
        pace.request(100_000 * KIB, () -> read += 100).settle(0);
        ask(pace, 1);
        assertThat(readAfter(Duration.ofMillis(200))).isEqualTo(3);
    }

    @Test
    void withoutABoundNothingWaits() {
        ask(pace(0), 100);
        assertThat(read).isEqualTo(100);
    }
}
