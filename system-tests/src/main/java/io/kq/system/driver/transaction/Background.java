package io.kq.system.driver.transaction;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The threads of the clients that run all the time. One thread controls them. */
final class Background {

    static final List<String> WRITERS = List.of("writer-0", "writer-1");
    static final List<String> COPIERS = List.of("copier-0", "copier-1");

    private static final Duration RESTART_PAUSE = Duration.ofMillis(200);
    private static final Duration STOP_MAX = Duration.ofMinutes(3);

    private final Run run;
    private final RandomSource seeds;
    private final List<ExecutorService> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> bug = new AtomicReference<>();

    Background(Run run, long seed) {
        this.run = run;
        this.seeds = RandomSource.seeded(seed);
    }

    void start() {
        run.setStopped(false);
        for (String id : WRITERS) {
            repeat(id, new Writer(run, id, RandomSource.seeded(seeds.nextLong()))::live);
        }
        for (String id : COPIERS) {
            repeat(id, new Copier(run, id, RandomSource.seeded(seeds.nextLong()))::live);
        }
        repeat("stalled", new StalledWriter(run)::live);
        List<TopicPartition> partitions = run.topics().all();
        repeat(
                "tail",
                () -> {
                    try (Reader reader = new Reader(run, "tail", true, partitions)) {
                        reader.follow();
                    }
                });
    }

    private void repeat(String name, Runnable life) {
        ExecutorService thread = Threads.single(name);
        threads.add(thread);
        var _ =
                CompletableFuture.runAsync(() -> liveUntilStopped(name, life), thread)
                        .whenComplete((done, failure) -> bug.compareAndSet(null, failure));
    }

    private void liveUntilStopped(String name, Runnable life) {
        while (!run.isStopped()) {
            try {
                life.run();
            } catch (RejectedException error) {
                run.recordError(name, error);
            }
            run.pause(RESTART_PAUSE);
        }
    }

    /** Throws if a client's thread has died of an unexpected exception. */
    void requireAlive() {
        Throwable failure = bug.get();
        if (failure != null) {
            throw new IllegalStateException("a client of the workload has died", failure);
        }
    }

    /** Returns when all clients are closed. They may leave transactions open. */
    void stop() {
        run.setStopped(true);
        threads.forEach(ExecutorService::shutdown);
        try {
            for (ExecutorService thread : threads) {
                if (!thread.awaitTermination(STOP_MAX.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IllegalStateException("a client of the workload does not stop");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.clear();
        requireAlive();
    }
}
