package io.kq.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncRoundsTest {
    private static final int INTERVAL_MILLIS = 30_000;
    private static final long UNSYNCED_BYTES_MAX = 1_000;

    private final ManualClock clock = new ManualClock();
    private final long originNanos = clock.nanoTime();
    private final ManualEventLoop background = new ManualEventLoop(clock);
    private final List<Long> syncMillis = new ArrayList<>();
    private final List<Integer> syncCountAtRoundEnds = new ArrayList<>();
    private final SyncRounds rounds =
            new SyncRounds(
                    background,
                    clock,
                    Duration.ofMillis(INTERVAL_MILLIS),
                    UNSYNCED_BYTES_MAX,
                    () -> syncCountAtRoundEnds.add(syncMillis.size()));

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - originNanos);
    }

    private void runFor(long millis) {
        background.runDue();
        for (long i = 0; i < millis; i++) {
            clock.advance(Duration.ofMillis(1));
            background.runDue();
        }
    }

    private void addLogs(int count) {
        for (int i = 0; i < count; i++) {
            rounds.add(() -> syncMillis.add(nowMillis()));
        }
    }

    private void addBusyLog() {
        rounds.add(
                () -> {
                    syncMillis.add(nowMillis());
                    addBusyLog();
                });
    }

    @Test
    void syncsAreSpacedOutAndTheLastIsOnTime() {
        addLogs(3);
        runFor(2 * INTERVAL_MILLIS);

        assertThat(syncMillis).containsExactly(29_900L, 29_950L, 30_000L);
        assertThat(syncCountAtRoundEnds).containsExactly(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 3_000})
    void busyLogsAreSyncedOncePerInterval(int count) {
        for (int i = 0; i < count; i++) {
            addBusyLog();
        }
        runFor(10 * INTERVAL_MILLIS + 1_000);

        assertThat(syncMillis).hasSize(10 * count);
        assertThat(syncCountAtRoundEnds).hasSize(10);
    }

    @Test
    void aSlowDiskGetsNoPauses() {
        for (int i = 0; i < 3; i++) {
            rounds.add(
                    () -> {
                        syncMillis.add(nowMillis());
                        clock.advance(Duration.ofMillis(70));
                    });
        }
        runFor(INTERVAL_MILLIS);

        assertThat(syncMillis).containsExactly(29_900L, 29_970L, 30_040L);
    }

    @Test
    void tooManyUnsyncedBytesEndARoundAtOnce() {
        rounds.taken(UNSYNCED_BYTES_MAX);
        addLogs(300);
        runFor(20_000);
        assertThat(syncMillis).hasSize(100);

        addLogs(1);
        rounds.taken(UNSYNCED_BYTES_MAX + 1);
        runFor(0);
        assertThat(syncCountAtRoundEnds).containsExactly(301);

        rounds.taken(UNSYNCED_BYTES_MAX + 2);
        runFor(2 * INTERVAL_MILLIS);
        assertThat(syncCountAtRoundEnds).containsExactly(301);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyLogIsSyncedOnceWithinTheInterval(long seed) {
        Random random = new Random(seed);
        List<Long> waits = new ArrayList<>();
        int added = 0;
        long bytes = 0;
        for (int step = 0; step < 60; step++) {
            long addedMillis = nowMillis();
            for (int i = random.nextInt(random.nextInt(4) == 0 ? 1_000 : 5); i > 0; i--) {
                rounds.add(() -> waits.add(nowMillis() - addedMillis));
                added++;
            }
            bytes += random.nextInt(100);
            rounds.taken(bytes);
            runFor(random.nextInt(10_000));
        }
        runFor(INTERVAL_MILLIS + 1);

        assertThat(waits).hasSize(added).allMatch(millis -> millis <= INTERVAL_MILLIS + 1);
    }
}
