package io.kq.mirror.work;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TasksTest {

    @Test
    void aTaskThatNobodyPollsIsCancelledAndCanBeStartedAgain() {
        ManualClock clock = new ManualClock();
        Tasks tasks = new Tasks(clock);
        UUID id = new UUID(1, 1);
        CompletableFuture<Task> started = new CompletableFuture<>();
        var _ =
                tasks.start(
                        id,
                        task -> {
                            started.complete(task);
                            return task.cancellation().await(new CompletableFuture<>());
                        });
        clock.advance(Tasks.ABANDONED_AFTER);
        tasks.expire();
        assertThat(started.join().cancellation().isCancelled()).isFalse();

        clock.advance(Duration.ofMillis(1));
        tasks.expire();
        assertThat(started.join().cancellation().isCancelled()).isTrue();
        assertThatThrownBy(tasks.poll(id)::join).hasMessageContaining("no longer runs");
        eventually(
                "it is done", () -> tasks.start(id, task -> MirrorTask.finished("")).join().done());
    }
}
