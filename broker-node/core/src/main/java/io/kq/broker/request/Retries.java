package io.kq.broker.request;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Repeats an idempotent call while the controller or coordinator that serves it is changing. Only
 * one attempt runs at a time, so the state needs no lock.
 */
public final class Retries<A> {

    private static final Duration BACKOFF = Duration.ofMillis(50);

    /** Retries end this long before the deadline, so that the client receives the cause. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private final Function<Duration, CompletableFuture<A>> call;
    private final EventLoop timers;
    private final Clock clock;
    private final long deadlineNanos;
    private final CompletableFuture<A> result = new CompletableFuture<>();

    /** Whether every attempt so far certainly had no effect. */
    private boolean definite = true;

    private Retries(
            Function<Duration, CompletableFuture<A>> call,
            EventLoop timers,
            Clock clock,
            long deadlineNanos) {
        this.call = call;
        this.timers = timers;
        this.clock = clock;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * Attempts the call until it has an outcome or {@code timeout} expires.
     *
     * @param call one attempt, given the remaining time
     */
    public static <A> CompletableFuture<A> within(
            Duration timeout,
            Function<Duration, CompletableFuture<A>> call,
            EventLoop timers,
            Clock clock) {
        Retries<A> retries =
                new Retries<>(call, timers, clock, clock.nanoTime() + timeout.toNanos());
        retries.attempt();
        return retries.result;
    }

    /** The rejection behind a future's failure; empty if the failure is a bug. */
    public static Optional<RejectedException> rejection(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RejectedException rejection) {
                return Optional.of(rejection);
            }
        }
        return Optional.empty();
    }

    private void attempt() {
        Duration remaining = Duration.ofNanos(Math.max(1, deadlineNanos - clock.nanoTime()));
        CompletableFuture<A> attempt;
        try {
            attempt = call.apply(remaining);
        } catch (RuntimeException e) {
            attempt = CompletableFuture.failedFuture(e);
        }
        var _ =
                attempt.whenComplete((response, failure) -> {
                    if (failure == null) {
                        result.complete(response);
                    } else {
                        onFailure(failure);
                    }
                });
    }

    private void onFailure(Throwable failure) {
        RejectedException error = rejection(failure).orElse(null);
        if (error == null) {
            result.completeExceptionally(failure);
            return;
        }
        definite &= error.definite();
        if (!isTransient(error.code())) {
            // With the same request id, an earlier attempt cannot have had another outcome.
            result.completeExceptionally(error);
        } else if (deadlineNanos - clock.nanoTime() > BACKOFF.plus(MARGIN).toNanos()) {
            timers.schedule(BACKOFF, this::attempt);
        } else {
            result.completeExceptionally(definite ? error : error.indefinite());
        }
    }

    private static boolean isTransient(ErrorCode code) {
        return switch (code) {
            case NOT_CONTROLLER, NOT_COORDINATOR, UNREACHABLE, NOT_READY, QUORUM_LOST -> true;
            default -> false;
        };
    }
}
