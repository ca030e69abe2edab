package io.kq.runtime.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingWorkTest {

    private final ManualClock clock = new ManualClock();
    private final PendingWork work = new PendingWork(clock);

    private Optional<Long> seconds() {
        return work.oldest().map(oldest -> oldest.age().toSeconds());
    }

    private void failOnce() {
        assertThat(work.attempt("key", CompletableFuture.failedFuture(new IOException("reset"))))
                .isCompletedExceptionally();
    }

    @Test
    void reportsTheOldestUnfinishedWork() {
        work.begin("first");
        clock.advance(Duration.ofSeconds(5));
        work.begin("second");
        clock.advance(Duration.ofSeconds(2));
        assertThat(seconds()).contains(7L);
        work.finish("first");
        assertThat(seconds()).contains(2L);
        work.finish("second");
        assertThat(seconds()).isEmpty();
    }

    @Test
    void ageRunsAcrossFailedAndHangingAttemptsUntilOneSucceeds() {
        for (int i = 0; i < 20; i++) {
            failOnce();
            clock.advance(Duration.ofSeconds(1));
        }
        CompletableFuture<String> response = new CompletableFuture<>();
        CompletableFuture<String> result = work.attempt("key", response);
        clock.advance(Duration.ofSeconds(40));
        assertThat(seconds()).contains(60L);

        response.complete("done");

        assertThat(result).isCompletedWithValue("done");
        assertThat(seconds()).isEmpty();
    }

    @Test
    void forgetsWorkThatIsNotRetried() {
        failOnce();
        clock.advance(PendingWork.RETRY_PAUSE_MAX.plusSeconds(1));
        assertThat(seconds()).isEmpty();
        failOnce();
        assertThat(seconds()).contains(0L);
    }
}
