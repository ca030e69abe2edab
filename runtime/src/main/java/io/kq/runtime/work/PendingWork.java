package io.kq.runtime.work;

import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Work that has begun and has not finished, by a key of the caller's choice. Any thread. */
public final class PendingWork {

    /** Work whose attempt failed counts as given up if no other begins within this time. */
    static final Duration RETRY_PAUSE_MAX = Duration.ofSeconds(3);

    private record Item(long sinceNanos, OptionalLong failedNanos) {
        boolean isAbandoned(long nowNanos) {
            return failedNanos.isPresent()
                    && nowNanos - failedNanos.getAsLong() > RETRY_PAUSE_MAX.toNanos();
        }
    }

    private final Clock clock;
    private final Map<Object, Item> items = new ConcurrentHashMap<>();
    private volatile long sweptNanos;

    public PendingWork(Clock clock) {
        this.clock = clock;
        this.sweptNanos = clock.nanoTime();
    }

    /** Starts the age of this work, unless it is running already. */
    public void begin(Object key) {
        long now = clock.nanoTime();
        items.compute(
                key,
                (same, old) ->
                        new Item(
                                old == null || old.isAbandoned(now) ? now : old.sinceNanos(),
                                OptionalLong.empty()));
    }

    /** The work is done, or no longer wanted. */
    public void finish(Object key) {
        items.remove(key);
    }

    /**
     * Follows one attempt at work that its owner retries, one attempt at a time. The age runs from
     * the first attempt until one succeeds or the retries stop.
     *
     * @return completes like {@code attempt}
     */
    public <T> CompletableFuture<T> attempt(Object key, CompletableFuture<T> attempt) {
        return attempt(key, attempt, result -> true);
    }

    /** The same where a response can hold errors, after which the owner retries too. */
    public <T> CompletableFuture<T> attempt(
            Object key, CompletableFuture<T> attempt, Predicate<T> isProgress) {
        begin(key);
        return attempt.whenComplete((result, failure) -> {
            if (failure == null && isProgress.test(result)) {
                finish(key);
            } else {
                onFailed(key);
            }
        });
    }

    private void onFailed(Object key) {
        long now = clock.nanoTime();
        items.computeIfPresent(
                key, (same, old) -> new Item(old.sinceNanos(), OptionalLong.of(now)));
        if (now - sweptNanos > RETRY_PAUSE_MAX.toNanos()) {
            sweptNanos = now;
            items.values().removeIf(item -> item.isAbandoned(now));
        }
    }

    /** Empty if nothing is unfinished. */
    public Optional<WorkAge> oldest() {
        long now = clock.nanoTime();
        return items.values().stream()
                .filter(item -> !item.isAbandoned(now))
                .map(item ->
                        new WorkAge("", Duration.ofNanos(Math.max(0, now - item.sinceNanos()))))
                .reduce(WorkAge::older);
    }
}
