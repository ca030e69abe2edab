package io.kq.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WriteBehindTest {
    private static final long PIECE = WriteBehind.PIECE_BYTES_MIN;

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop background = new ManualEventLoop(clock);
    private final WriteBehind behind =
            new WriteBehind(() -> Optional.of(file -> {}), background, clock);
    private final List<String> synced = new ArrayList<>();
    private final List<String> writtenBack = new ArrayList<>();

    private WriteBehind.Backlog log(String name) {
        return behind.backlog(
                writeback -> {
                    writtenBack.add(name);
                    clock.advance(Duration.ofMillis(2));
                },
                () -> {
                    synced.add(name);
                    clock.advance(Duration.ofMillis(10));
                });
    }

    private List<String> syncedAfter(long millis) {
        clock.advance(Duration.ofMillis(millis));
        background.runDue();
        return synced;
    }

    @Test
    void aLogIsSyncedOnceItHasAPiece() {
        WriteBehind.Backlog log = log("a");
        log.set(PIECE - 1);
        assertThat(syncedAfter(0)).isEmpty();
        assertThat(syncedAfter(1000)).isEmpty();

        log.set(PIECE);
        log.set(PIECE + 1);
        assertThat(syncedAfter(0)).containsExactly("a");
        assertThat(syncedAfter(1000)).containsExactly("a");
    }

    @Test
    void aSlowLogIsWrittenBackThreeTimesBetweenItsSyncs() {
        WriteBehind.Backlog log = log("a");
        for (int piece = 1; piece <= 2; piece++) {
            for (long bytes = 0; bytes <= PIECE; bytes += 1 << 10) {
                log.set(bytes);
                syncedAfter(100);
            }

            assertThat(writtenBack).hasSize(3 * piece);
            assertThat(synced).hasSize(piece);
        }
    }

    @Test
    void logsThatAreDueTogetherAreWrittenBackWithRestsInBetween() {
        log("a").set(WriteBehind.WRITEBACK_BYTES);
        log("b").set(WriteBehind.WRITEBACK_BYTES);

        syncedAfter(0);
        syncedAfter(5);
        assertThat(writtenBack).containsExactly("a");
        assertThat(syncedAfter(1)).isEmpty();
        assertThat(writtenBack).containsExactly("a", "b");
    }

    @Test
    void logsTakeTurnsAndTheDiskRestsThreeTimesAsLongAsItWorked() {
        WriteBehind.Backlog first = log("a");
        first.set(PIECE);
        log("b").set(PIECE);
        assertThat(syncedAfter(0)).containsExactly("a");

        first.set(PIECE);
        assertThat(syncedAfter(29)).containsExactly("a");
        assertThat(syncedAfter(1)).containsExactly("a", "b");
        assertThat(syncedAfter(30)).containsExactly("a", "b", "a");
    }

    @Test
    void theRestShrinksWhenTheSyncsFallBehind() {
        log("large").set(WriteBehind.PIECE_BYTES_WITHOUT_REST);
        log("medium").set((PIECE + WriteBehind.PIECE_BYTES_WITHOUT_REST) / 2);
        log("small").set(PIECE);

        assertThat(syncedAfter(0)).containsExactly("large", "medium");
        assertThat(syncedAfter(14)).hasSize(2);
        assertThat(syncedAfter(1)).hasSize(3);
    }

    @Test
    void aLogThatOutranItIsLeftAloneUntilSomebodyElseHasSyncedIt() {
        WriteBehind.Backlog log = log("a");
        log.set(PIECE);
        log.set(WriteBehind.PIECE_BYTES_MAX + 1);
        assertThat(syncedAfter(0)).isEmpty();
        assertThat(syncedAfter(1000)).isEmpty();

        log.set(PIECE);
        assertThat(syncedAfter(0)).containsExactly("a");
    }

    @Test
    void noLogIsSyncedWhileAnotherOneOutrunsIt() {
        WriteBehind.Backlog fast = log("fast");
        log("slow").set(PIECE);
        for (int second = 1; second < 4; second++) {
            fast.set(WriteBehind.PIECE_BYTES_MAX + second);
            assertThat(syncedAfter(1000)).isEmpty();
        }

        assertThat(syncedAfter(1000)).containsExactly("slow");
    }
}
