package io.kq.broker.membership;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The time from a broken connection to the active controller until its successor has fenced that
 * node. Meanwhile the metadata name a leader for its partitions that is probably dead. Loop only,
 * except for {@link #settled}.
 */
final class ControllerLoss {

    /** Several times what an election and the fencing take. Without a quorum they never come. */
    static final Duration DURATION_MAX = Duration.ofSeconds(2);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

    private record Loss(int nodeId, long endNanos, CompletableFuture<Void> settled) {}

    private final IntPredicate isUnfenced;
    private final EventLoop loop;
    private final Clock clock;

    private volatile @Nullable Loss current;

    ControllerLoss(IntPredicate isUnfenced, EventLoop loop, Clock clock) {
        this.isUnfenced = isUnfenced;
        this.loop = loop;
        this.clock = clock;
    }

    /** An established session with the controller on this node broke. */
    void onLost(int nodeId) {
        end();
        Loss loss =
                new Loss(
                        nodeId,
                        clock.nanoTime() + DURATION_MAX.toNanos(),
                        new CompletableFuture<>());
        current = loss;
        check(loss);
    }

    /** The controller on this node has responded. */
    void onHeard(int nodeId) {
        Loss loss = current;
        if (loss != null && loss.nodeId() == nodeId) {
            end();
        }
    }

    private void check(Loss loss) {
        if (loss.settled().isDone()) {
            return;
        }
        if (isUnfenced.test(loss.nodeId()) && clock.nanoTime() - loss.endNanos() < 0) {
            loop.schedule(CHECK_INTERVAL, () -> check(loss));
        } else {
            end();
        }
    }

    void end() {
        Loss loss = current;
        current = null;
        if (loss != null) {
            loss.settled().complete(null);
        }
    }

    /** Complete already, unless a node is lost that the caller {@code dependsOn}. Any thread. */
    CompletionStage<Void> settled(IntPredicate dependsOn) {
        Loss loss = current;
        return loss != null && dependsOn.test(loss.nodeId())
                ? loss.settled().minimalCompletionStage()
                : CompletableFuture.completedFuture(null);
    }
}
