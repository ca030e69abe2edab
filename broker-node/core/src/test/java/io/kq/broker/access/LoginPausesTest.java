package io.kq.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoginPausesTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final LoginPauses pauses = new LoginPauses();

    private void fail(int times, long nowNanos) {
        for (int i = 0; i < times; i++) {
            pauses.failed(nowNanos);
        }
    }

    @Test
    void aFewFailuresCostNothing() {
        fail(LoginPauses.FREE - 1, 0);
        assertThat(pauses.left(0)).isZero();
    }

    @Test
    void furtherOnesCostMoreAndMoreUpToASecond() {
        fail(LoginPauses.FREE, 0);
        assertThat(pauses.left(0)).isEqualTo(Duration.ofMillis(100));
        assertThat(pauses.left(SECOND / 10)).isZero();
        pauses.failed(SECOND);
        assertThat(pauses.left(SECOND)).isEqualTo(Duration.ofMillis(200));
        fail(1_000_000, 2 * SECOND);
        assertThat(pauses.left(2 * SECOND)).isEqualTo(Duration.ofSeconds(1));
        assertThat(pauses.left(3 * SECOND)).isZero();
    }

    @Test
    void whoIsKnownBeginsAnew() {
        fail(100, 0);
        pauses.succeeded();
        assertThat(pauses.left(0)).isZero();
    }
}
