package io.kq.broker.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.share.RetentionHolds.Expiry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ForcedDeletionTest {

    private final ForcedDeletion deletion = new ForcedDeletion();

    private long end(long forcedEnd, long heldFrom, long minute) {
        return deletion.deletableEnd(
                new Expiry(100, forcedEnd, 0), heldFrom, Duration.ofMinutes(minute).toNanos());
    }

    @Test
    void aHoldWithinItsBoundLastsAndDeletesNothingEarly() {
        assertThat(end(0, 10, 0)).isEqualTo(10);
        assertThat(end(10, 10, 1_000)).isEqualTo(10);
        assertThat(end(10, 500, 2_000)).isEqualTo(100);
    }

    @Test
    void eachForcedRecordGetsFifteenMinutes() {
        assertThat(end(20, 10, 0)).isEqualTo(10);
        assertThat(end(30, 11, 14)).isEqualTo(11);
        assertThat(end(40, 11, 15)).isEqualTo(20);
        assertThat(end(40, 20, 16)).isEqualTo(20);
        assertThat(end(40, 20, 31)).isEqualTo(40);
    }

    @Test
    void aRaisedLimitEndsTheWait() {
        assertThat(end(20, 10, 0)).isEqualTo(10);
        assertThat(end(0, 10, 20)).isEqualTo(10);
        assertThat(end(20, 10, 40)).isEqualTo(10);
    }
}
