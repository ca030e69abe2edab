package io.kq.broker.kafka.connection;

import static io.kq.broker.kafka.connection.TimeoutChecks.BATCH_SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeoutChecksTest {

    private final TimeoutChecks checks = new TimeoutChecks();
    private final ManualTimers loop = new ManualTimers();
    private final List<Integer> checked = new ArrayList<>();
    private final List<Runnable> stops = new ArrayList<>();

    /** Its timers fire only when the test says so. */
    private static final class ManualTimers extends ScheduledThreadPoolExecutor {
        private record Timer(Runnable task, ScheduledFuture<?> future) {}

        private final List<Timer> timers = new ArrayList<>();

        ManualTimers() {
            super(1);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
                Runnable task, long initialDelay, long delay, TimeUnit unit) {
            ScheduledFuture<?> future = schedule(() -> {}, 1, TimeUnit.DAYS);
            timers.add(new Timer(task, future));
            return future;
        }

        /** Returns how many fired. */
        int fire() {
            timers.removeIf(timer -> timer.future().isCancelled());
            timers.forEach(timer -> timer.task().run());
            return timers.size();
        }
    }

    @AfterEach
    void stopLoop() {
        loop.shutdownNow();
    }

    private void connect(int count) {
        for (int i = 0; i < count; i++) {
            int id = stops.size();
            stops.add(checks.start(loop, () -> checked.add(id)));
        }
    }

    @Test
    void everyConnectionIsCheckedOnceWithOneTimerPerBatch() {
        connect(10_000);
        assertThat(loop.fire()).isEqualTo(10_000 / BATCH_SIZE + 1);
        assertThat(checked).hasSize(10_000).doesNotHaveDuplicates();
    }

    @Test
    void newConnectionsTakeThePlacesOfClosedOnes() {
        connect(2 * BATCH_SIZE);
        stops.get(0).run();
        stops.get(BATCH_SIZE).run();
        connect(2);
        assertThat(loop.fire()).isEqualTo(2);
        assertThat(checked).hasSize(2 * BATCH_SIZE).doesNotContain(0, BATCH_SIZE);
    }

    @Test
    void loopWithoutConnectionsHasNoTimer() {
        connect(BATCH_SIZE + 1);
        stops.forEach(Runnable::run);
        assertThat(loop.fire()).isZero();
        connect(1);
        assertThat(loop.fire()).isEqualTo(1);
        assertThat(checked).containsExactly(BATCH_SIZE + 1);
    }

    @Test
    void connectionThatAnEarlierCheckClosedIsSkipped() {
        stops.add(checks.start(loop, () -> stops.get(1).run()));
        connect(2);
        assertThat(loop.fire()).isEqualTo(1);
        assertThat(checked).containsExactly(2);
    }
}
