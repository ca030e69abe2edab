package io.kq.metadata.raft;

import static io.kq.metadata.raft.AppendPacing.LAG_ENTRIES_MAX;
import static io.kq.metadata.raft.AppendPacing.delayMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AppendPacingTest {

    @Test
    void followerWithEveryCommittedEntryIsNeverDelayed() {
        assertThat(delayMillis(100, 100, 0)).isZero();
        assertThat(delayMillis(100, 101, 0)).isZero();
    }

    @Test
    void followerThatTheLastCommitDidNotNeedWaitsForTheRestOfTheInterval() {
        assertThat(delayMillis(100, 99, 0)).isEqualTo(10);
        assertThat(delayMillis(100, 90, 7)).isEqualTo(3);
        assertThat(delayMillis(100, 90, 10)).isZero();
        assertThat(delayMillis(100, 90, 5_000)).isZero();
    }

    @Test
    void followerThatIsFarBehindIsNotDelayed() {
        assertThat(delayMillis(1_000, 1_000 - LAG_ENTRIES_MAX, 0)).isPositive();
        assertThat(delayMillis(1_000, 999 - LAG_ENTRIES_MAX, 0)).isZero();
    }
}
