package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicIdPartition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small appends to many logs on a slow disk, in simulated time. */
@Tag("heavy")
class BackgroundSyncTest {

    private static final int LOGS = 600;
    private static final Duration PROMISE = Duration.ofSeconds(30);

    /** Five operations of a volume with 500 IOPS. Each step also has one append. */
    private static final Duration STEP = Duration.ofMillis(10);

    @TempDir Path directory;
    private final FailingLogFiles files = new FailingLogFiles();
    private final List<WatchedLog> logs = new ArrayList<>();
    private TestStore test;
    private int stepsPerSync;
    private long steps;

    /** The first so many logs are written in turn, and none after {@link #lastStep}. */
    private int writtenLogs;

    private long lastStep;
    private Optional<Duration> longestReported = Optional.empty();

    /** Measures the age of unsynced records from outside, by the durable end offset. */
    private final class WatchedLog {
        private final PartitionLog log;
        private final Queue<Long> appendSteps = new ArrayDeque<>();
        private long longestSteps;

        WatchedLog(int number, LogConfig config) {
            log = test.store.open(new TopicIdPartition(new UUID(1, 2), number), "orders", config);
        }

        void append() {
            log.append(Batches.of("x"), 0, Batches.NOW);
            appendSteps.add(steps);
        }

        void observe() {
            while (appendSteps.size() > log.logEndOffset() - log.durableEndOffset()) {
                appendSteps.remove();
            }
            if (!appendSteps.isEmpty()) {
                longestSteps = Math.max(longestSteps, steps - appendSteps.element());
            }
        }

        Duration longestUnsynced() {
            return STEP.multipliedBy(longestSteps);
        }
    }

    @BeforeEach
    void open() {
        files.simulatedSync = Optional.of(this::sync);
        test = new TestStore(directory, files);
        for (int number = 0; number < LOGS; number++) {
            logs.add(new WatchedLog(number, LogConfig.defaults()));
        }
        stepsPerSync = 1;
    }

    @AfterEach
    void close() {
        stepsPerSync = 0;
        test.close();
        assertThat(test.faults).isEmpty();
    }

    private void sync() {
        for (int i = 0; i < stepsPerSync; i++) {
            step();
        }
    }

    private void step() {
        test.clock.advance(STEP);
        steps++;
        logs.forEach(WatchedLog::observe);
        if (steps <= lastStep && writtenLogs > 0) {
            logs.get((int) (steps % writtenLogs)).append();
        }
        if (steps % 100 == 0 && reported().isPresent()) {
            longestReported = reported();
        }
    }

    private Optional<Duration> reported() {
        return test.store.directories().get(0).overdueSync();
    }

    private void write(int logCount, Duration time) {
        writtenLogs = logCount;
        lastStep = steps + time.dividedBy(STEP);
        while (steps < lastStep) {
            step();
            test.background.runDue();
            test.flusher.runDue();
        }
    }

    private Duration longestUnsynced() {
        return logs.stream()
                .map(WatchedLog::longestUnsynced)
                .max(Duration::compareTo)
                .orElseThrow();
    }

    @Test
    void syncsEveryRecordInTimeFromTheStartAndAfterAQuietPeriod() {
        write(LOGS, Duration.ofSeconds(70));
        write(1, Duration.ofSeconds(70));
        logs.forEach(WatchedLog::append);
        write(0, Duration.ofSeconds(40));

        assertThat(longestUnsynced()).isLessThanOrEqualTo(PROMISE);
        assertThat(longestReported).isEmpty();
    }

    @Test
    void steadyLoadIsSyncedLittleMoreThanOncePerInterval() {
        write(LOGS, Duration.ofSeconds(60));
        int before = files.forces;

        write(LOGS, PROMISE.multipliedBy(4));

        assertThat(files.forces - before).isBetween(3 * LOGS, 6 * LOGS);
    }

    @Test
    void reportsADiskThatCannotKeepUpUntilItHasCaughtUp() {
        stepsPerSync = 8;

        write(LOGS, Duration.ofSeconds(40));
        write(0, Duration.ofSeconds(1));

        assertThat(longestUnsynced()).isGreaterThan(PROMISE);
        assertThat(longestReported.orElseThrow()).isBetween(PROMISE, longestUnsynced());
        write(0, PROMISE);
        assertThat(reported()).isEmpty();
    }

    @Test
    void aRoundDoesNotDelayTheTimerOfFlushMs() {
        WatchedLog urgent = new WatchedLog(LOGS, FlushScheduleTest.flushing(Long.MAX_VALUE, 100));
        logs.add(0, urgent);
        logs.forEach(WatchedLog::append);
        // The flusher has its own thread, so it also runs during the background thread's syncs.
        files.simulatedSync =
                Optional.of(() -> {
                    step();
                    test.flusher.runDue();
                });

        write(1, Duration.ofSeconds(60));

        assertThat(urgent.longestUnsynced()).isLessThan(Duration.ofSeconds(1));
    }
}
