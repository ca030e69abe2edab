package io.kq.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import org.junit.jupiter.api.Test;

class DecompressionLimiterTest {

    private static final long NOW = 1_700_000_000_000L;

    private final DecompressionLimiter limiter = new DecompressionLimiter();

    private void assertOverloaded(long nowMillis) {
        assertThatThrownBy(() -> limiter.require(nowMillis))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.OVERLOADED));
    }

    @Test
    void timePaysForWhatWasUnpacked() {
        limiter.require(NOW);
        limiter.took(64 << 20, NOW);
        assertOverloaded(NOW + 1_000);
        limiter.require(NOW + 2_001);
    }

    @Test
    void aClockThatIsSetBackOnlyStopsIt() {
        limiter.took(64 << 20, NOW);
        assertOverloaded(NOW - 100_000);
        limiter.require(NOW - 100_000 + 2_001);
    }
}
