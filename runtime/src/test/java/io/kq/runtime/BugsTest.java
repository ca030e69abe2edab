package io.kq.runtime;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BugsTest {

    private final Bugs.Watch bugs = new Bugs.Watch();

    /** Like the exceptions by which kq and its libraries reject something. */
    private static final class DeclaredException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void countsABrokenInvariantOnceEvenIfAFutureSwallowsIt() {
        CompletableFuture<Void> failed =
                CompletableFuture.runAsync(() -> Invariant.check(false, "planted"), Runnable::run);
        assertThat(bugs.count()).isOne();

        assertThat(Bugs.reportIfBug("Failed again", catchThrowable(failed::join))).isTrue();
        assertThat(bugs.count()).isOne();
    }

    @Test
    void failuresOfTheEnvironmentAreNoBugs() {
        for (Throwable failure :
                List.of(
                        new UncheckedIOException(new IOException()),
                        new IllegalStateException(new InterruptedException()),
                        new CompletionException(new TimeoutException()),
                        new CancellationException(),
                        new RejectedExecutionException(),
                        new IllegalStateException("call is closed"))) {
            Bugs.report("Failed", failure);
            assertThat(Bugs.reportIfBug("Failed", failure)).isFalse();
        }
        NoBugs.since(bugs);
    }

    @Test
    void aDeclaredExceptionIsABugOnlyWhereNobodyExpectsIt() {
        assertThat(Bugs.reportIfBug("Failed", new CompletionException(new DeclaredException())))
                .isFalse();
        assertThat(bugs.count()).isZero();

        Bugs.report("Failed", new DeclaredException());
        assertThat(bugs.count()).isOne();
        assertThat(new Bugs.Watch().latest()).isEmpty();
    }

    @Test
    void timersAndEventLoopsReportTheirTasksBugs() {
        Runnable planted =
                () -> {
                    throw new NullPointerException("planted");
                };
        ScheduledExecutorService timer = Threads.scheduler("test-timer");
        try (EventLoop loop = EventLoop.start("test-loop", (where, cause) -> {})) {
            var unused = timer.scheduleAtFixedRate(planted, 0, 1, TimeUnit.MILLISECONDS);
            timer.execute(planted);
            loop.submit(planted);
            eventually("all three are reported", () -> bugs.count() == 3);
        } finally {
            timer.shutdownNow();
        }
        assertThatThrownBy(() -> NoBugs.since(bugs)).hasRootCauseMessage("planted");
    }

    @Test
    void aMarkerInARotatedLogFailsTheTest(@TempDir Path logs) throws IOException {
        Files.writeString(logs.resolve("kq.log"), "ERROR Read failed\n");
        NoBugs.loggedIn(logs);

        Files.writeString(logs.resolve("kq.1.log"), "ERROR Bugs KQ_BUG planted\n");
        assertThatThrownBy(() -> NoBugs.loggedIn(logs)).hasMessageContaining("planted");
    }
}
