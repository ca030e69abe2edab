package io.kq.benchmark.scale.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/** Sends numbered requests and waits for all responses. A failure or timeout is thrown. */
final class Requests {

    private static final int IN_FLIGHT_MAX = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Requests() {}

    /** Sends requests {@code from} up to {@code to} as fast as they are answered. */
    static <T> List<T> inParallel(int from, int to, IntFunction<CompletableFuture<T>> request) {
        List<CompletableFuture<T>> responses = new ArrayList<>();
        for (int i = from; i < to; i++) {
            if (responses.size() >= IN_FLIGHT_MAX) {
                var _ = responses.get(responses.size() - IN_FLIGHT_MAX).join();
            }
            responses.add(bounded(request.apply(i)));
        }
        return responses.stream().map(CompletableFuture::join).toList();
    }

    /** Sends {@code count} requests at a steady rate, whether or not they are answered. */
    static void atRate(int count, int perSecond, IntFunction<CompletableFuture<Void>> request) {
        List<CompletableFuture<Void>> responses = new ArrayList<>();
        long startNanos = System.nanoTime();
        for (int i = 0; i < count; i++) {
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(i) / perSecond;
            LockSupport.parkNanos(dueNanos - System.nanoTime());
            responses.add(bounded(request.apply(i)));
        }
        responses.forEach(CompletableFuture::join);
    }

    static <T> CompletableFuture<T> bounded(CompletableFuture<T> response) {
        return response.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
}
