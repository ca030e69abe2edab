package io.kq.runtime.work;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("heavy")
class LoopDelaysTest {

    @Test
    void aBlockedLoopIsLateUntilItRunsAgain() {
        ManualClock clock = new ManualClock();
        LoopDelays delays = new LoopDelays(clock);
        ScheduledExecutorService loop = Threads.scheduler("watched");
        CompletableFuture<Void> disk = new CompletableFuture<>();
        try {
            loop.execute(disk::join);
            delays.watch("clients", loop);
            assertThat(delays.longest()).isEmpty();

            clock.advance(Duration.ofSeconds(20));
            assertThat(delays.longest()).contains(new WorkAge("clients", Duration.ofSeconds(18)));

            disk.complete(null);
            eventually("the loop has caught up", () -> delays.longest().isEmpty());
        } finally {
            disk.complete(null);
            loop.shutdownNow();
        }
    }
}
