package io.kq.broker.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ControllerLossTest {

    private static final Duration MOMENT = Duration.ofMillis(10);

    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final Set<Integer> unfenced = new HashSet<>(Set.of(0, 1, 2));
    private final ControllerLoss loss = new ControllerLoss(unfenced::contains, loop, clock);

    private CompletableFuture<Void> awaiting(int nodeId) {
        return loss.settled(lost -> lost == nodeId).toCompletableFuture();
    }

    private void pass(Duration time) {
        clock.advance(time);
        loop.runDue();
    }

    @Test
    void onlyCallersThatDependOnTheLostNodeWaitAndOnlyUntilItIsFenced() {
        assertThat(awaiting(2)).isCompleted();
        loss.onLost(2);
        CompletableFuture<Void> waiting = awaiting(2);
        loss.onHeard(0);
        pass(MOMENT);
        assertThat(awaiting(1)).isCompleted();
        assertThat(waiting).isNotDone();

        unfenced.remove(2);
        pass(MOMENT);

        assertThat(waiting).isCompleted();
        assertThat(awaiting(2)).isCompleted();
    }

    @Test
    void endsWhenTheNodeRespondsAgain() {
        loss.onLost(2);
        CompletableFuture<Void> waiting = awaiting(2);

        loss.onHeard(2);

        assertThat(waiting).isCompleted();
    }

    @Test
    void endsWithoutASuccessor() {
        loss.onLost(2);
        CompletableFuture<Void> waiting = awaiting(2);
        pass(ControllerLoss.DURATION_MAX.minus(MOMENT));
        assertThat(waiting).isNotDone();

        pass(MOMENT);

        assertThat(waiting).isCompleted();
        assertThat(awaiting(2)).isCompleted();
    }
}
