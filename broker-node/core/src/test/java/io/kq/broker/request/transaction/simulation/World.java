package io.kq.broker.request.transaction.simulation;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.Retries;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The time, randomness and network of one simulation. Everything runs on the test's thread. */
final class World {

    private static final Duration STEP = Duration.ofMillis(10);
    private static final int CALL_TIMEOUT_MILLIS = 400;
    private static final int DELAY_MILLIS_MAX = 1_500;

    final ManualClock clock = new ManualClock();
    final ManualEventLoop loop = new ManualEventLoop(clock);
    final History history = new History();
    final RandomSource random;
    final Bug bug;

    /** Whether faults are injected. */
    boolean faulty = true;

    /** Each seed has its own mix of faults. */
    private final int lossPercent;

    private final int delayPercent;
    private final int duplicatePercent;

    /** The copies of one sender's requests that are in the network or being handled. */
    static final class InFlight {
        int count;
    }

    World(long seed, Bug bug) {
        this.random = RandomSource.seeded(seed);
        this.bug = bug;
        this.lossPercent = random.nextInt(4);
        this.delayPercent = random.nextInt(8);
        this.duplicatePercent = random.nextInt(15);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    boolean fault(int percent) {
        return faulty && chance(percent);
    }

    void after(int millis, Runnable event) {
        loop.schedule(Duration.ofMillis(millis), event);
    }

    void within(int millisMax, Runnable event) {
        after(random.nextInt(millisMax), event);
    }

    CompletableFuture<Void> pause(int millisMax) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        after(1 + random.nextInt(millisMax), () -> over.complete(null));
        return over;
    }

    /** One attempt of a node's call. */
    <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> handler) {
        return call(new InFlight(), handler);
    }

    /**
     * One attempt. The handler may run never, once or twice, and long after the attempt has timed
     * out.
     */
    <T> CompletableFuture<T> call(InFlight inFlight, Supplier<CompletableFuture<T>> handler) {
        CompletableFuture<T> result = new CompletableFuture<>();
        after(CALL_TIMEOUT_MILLIS, () -> result.completeExceptionally(unreachable()));
        Runnable arrival = () -> handle(inFlight, handler, result);
        if (!fault(lossPercent)) {
            inFlight.count++;
            within(delay(), arrival);
        }
        if (fault(duplicatePercent)) {
            inFlight.count++;
            within(chance(50) ? 200 : DELAY_MILLIS_MAX, arrival);
        }
        return result;
    }

    private <T> void handle(
            InFlight inFlight,
            Supplier<CompletableFuture<T>> handler,
            CompletableFuture<T> result) {
        CompletableFuture<T> handled = completedFuture(handler).thenCompose(Supplier::get);
        var _ =
                handled.whenComplete((value, failure) -> {
                    inFlight.count--;
                    RejectedException error = failure == null ? null : rejection(failure);
                    if (!fault(lossPercent)) {
                        within(
                                delay(),
                                error == null
                                        ? () -> result.complete(value)
                                        : () -> result.completeExceptionally(error));
                    }
                });
    }

    private int delay() {
        return fault(delayPercent) ? DELAY_MILLIS_MAX : 10;
    }

    /** Anything but a rejection is a bug, which a future would otherwise hide. */
    RejectedException rejection(Throwable failure) {
        return Retries.rejection(failure)
                .orElseGet(() -> {
                    history.check(false, "crash: " + failure);
                    return unreachable();
                });
    }

    static RejectedException unreachable() {
        return new RejectedException(ErrorCode.UNREACHABLE, "no response").indefinite();
    }

    /** Lets time pass until {@code condition} holds, and returns whether it did in time. */
    boolean runUntil(Duration limit, BooleanSupplier condition) {
        for (long left = limit.toMillis(); left > 0; left -= STEP.toMillis()) {
            clock.advance(STEP);
            loop.runDue();
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }
}
