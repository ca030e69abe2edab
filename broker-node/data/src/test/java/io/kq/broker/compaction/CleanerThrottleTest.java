package io.kq.broker.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.TokenBucket;
import org.junit.jupiter.api.Test;

class CleanerThrottleTest {

    private static final long MILLI = 1_000_000;

    private final TokenBucket throttle = LogCleaner.throttle(1000, -5_000 * MILLI);

    @Test
    void burstsGoThroughAndWhatIsMoreWaits() {
        assertThat(LogCleaner.pauseNanos(throttle, 100, 7)).isZero();
        assertThat(LogCleaner.pauseNanos(throttle, 100, 7)).isEqualTo(200 * MILLI);
        assertThat(LogCleaner.pauseNanos(throttle, 0, 7 + 150 * MILLI)).isZero();
    }

    @Test
    void overTimeItIsTheRateWhateverTheSteps() {
        long now = -5_000 * MILLI;
        long begin = now;
        for (int i = 0; i < 500; i++) {
            now += LogCleaner.pauseNanos(throttle, 37, now) + MILLI / 10;
        }
        assertThat((now - begin) / MILLI).isBetween(18_300L, 18_700L);
    }

    @Test
    void pauseIsNotSavedUp() {
        assertThat(LogCleaner.pauseNanos(throttle, 1000, 0)).isEqualTo(1000 * MILLI);
        assertThat(LogCleaner.pauseNanos(throttle, 1000, 60_000 * MILLI)).isEqualTo(1000 * MILLI);
    }
}
