package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlushScheduleTest {

    @TempDir Path directory;

    static LogConfig flushing(long recordCount, long delayMillis) {
        return new LogConfig(
                1 << 20,
                Duration.ofDays(1),
                100_000,
                LogConfig.Flush.OS,
                LogConfig.TimestampType.CREATE_TIME,
                false,
                Optional.empty(),
                TimestampBounds.DEFAULT,
                new FlushInterval(recordCount, delayMillis),
                Integer.MAX_VALUE,
                Optional.empty(),
                /* agesByTimestamp= */ false);
    }

    private static long durableAfter(long millis, TestStore store, PartitionLog log) {
        store.clock.advance(Duration.ofMillis(millis));
        store.background.runDue();
        store.flusher.runDue();
        return log.durableEndOffset();
    }

    @Test
    void syncsAfterTheConfiguredRecordCount() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open(flushing(3, Long.MAX_VALUE));

            log.append(Batches.of("a", "b"), 0, NOW);
            assertThat(durableAfter(0, store, log)).isZero();
            log.append(Batches.of("c"), 0, NOW);
            assertThat(durableAfter(0, store, log)).isEqualTo(3);
            log.appendAsFollower(List.of(Batches.stamped(3, 0, Batches.of("d", "e"))), NOW);
            assertThat(durableAfter(0, store, log)).isEqualTo(3);
            log.appendAsFollower(List.of(Batches.stamped(5, 0, Batches.of("f"))), NOW);
            assertThat(durableAfter(0, store, log)).isEqualTo(6);
        }
    }

    @Test
    void countsAgainAfterATruncation() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open(flushing(3, Long.MAX_VALUE));
            log.append(Batches.of("a", "b", "c", "d"), 0, NOW);
            assertThat(durableAfter(0, store, log)).isEqualTo(4);

            log.truncateTo(0);
            log.append(Batches.of("x", "y", "z"), 1, NOW);

            assertThat(durableAfter(0, store, log)).isEqualTo(3);
        }
    }

    @Test
    void syncsTheConfiguredDelayAfterTheFirstUnsyncedRecord() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open(flushing(Long.MAX_VALUE, 100));

            log.append(Batches.of("a"), 0, NOW);
            assertThat(durableAfter(99, store, log)).isZero();
            log.append(Batches.of("b"), 0, NOW);
            assertThat(durableAfter(1, store, log)).isEqualTo(2);
            log.append(Batches.of("c"), 0, NOW);
            assertThat(durableAfter(99, store, log)).isEqualTo(2);
            assertThat(durableAfter(1, store, log)).isEqualTo(3);
        }
    }

    @Test
    void shorterDelayDoesNotWaitForTheTimerOfALongerOne() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open(flushing(Long.MAX_VALUE, 20_000));
            log.append(Batches.of("a"), 0, NOW);

            log.configure(flushing(Long.MAX_VALUE, 10));
            log.append(Batches.of("b"), 0, NOW);

            assertThat(durableAfter(10, store, log)).isEqualTo(2);
        }
    }

    @Test
    void failsAWaitThatBeginsAfterItsOffsetWasTruncated() {
        try (TestStore store = new TestStore(directory)) {
            PartitionLog log = store.open(flushing(Long.MAX_VALUE, Long.MAX_VALUE));
            log.append(Batches.of("a"), 0, NOW);
            log.append(Batches.of("b"), 0, NOW);
            log.truncateTo(1);

            CompletableFuture<Void> truncated = log.whenDurable(2);
            CompletableFuture<Void> kept = log.whenDurable(1);
            store.flusher.runDue();

            assertThat(truncated).isCompletedExceptionally();
            assertThat(kept).isCompleted();
        }
    }
}
