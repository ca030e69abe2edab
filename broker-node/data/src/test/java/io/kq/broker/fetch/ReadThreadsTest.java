package io.kq.broker.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ReadThreadsTest {

    private final ManualClock clock = new ManualClock();
    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final ReadThreads threads = new ReadThreads(queue::add, clock);
    private final List<Optional<Long>> seconds = new ArrayList<>();

    private void observeAfter(int elapsedSeconds) {
        clock.advance(Duration.ofSeconds(elapsedSeconds));
        seconds.add(threads.oldest().map(WorkAge::age).map(Duration::toSeconds));
    }

    @Test
    void readAgeIncludesQueueAndRunTime() {
        threads.execute(() -> observeAfter(20));
        observeAfter(5);
        queue.remove().run();
        observeAfter(1);

        assertThat(seconds).containsExactly(Optional.of(5L), Optional.of(25L), Optional.empty());
    }

    @Test
    void readAgeExcludesServingTheStream() {
        threads.<Runnable>start(
                done ->
                        () -> {
                            observeAfter(20);
                            done.run();
                        },
                () -> observeAfter(60));
        queue.remove().run();

        assertThat(seconds).containsExactly(Optional.of(20L), Optional.empty());
    }

    @Test
    void cancelledReadIsNoLongerTracked() {
        threads.<Runnable>start(done -> () -> {}, () -> {});
        queue.remove().run();

        assertThat(threads.oldest()).isEmpty();
    }
}
