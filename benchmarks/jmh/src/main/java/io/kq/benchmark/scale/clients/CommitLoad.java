package io.kq.benchmark.scale.clients;

import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Makes each member commit and send a heartbeat once per interval. The members are spread evenly
 * over the interval, and none waits for its previous response.
 */
final class CommitLoad {

    /** The default of Kafka's {@code auto.commit.interval.ms}. */
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final int SLOTS = 1_000;
    private static final long SLOT_NANOS = INTERVAL.toNanos() / SLOTS;

    private final List<List<Committer>> slots =
            Stream.<List<Committer>>generate(CopyOnWriteArrayList::new).limit(SLOTS).toList();
    private final AtomicInteger memberCount = new AtomicInteger();
    private final ScheduledExecutorService timer = Threads.scheduler("commits");
    private final Recorder latencyMicros = new Recorder(3);
    private final CompletableFuture<Void> firstFailure = new CompletableFuture<>();

    /** Before the timer starts, so that no commit is sent before it is due. */
    private final long startNanos = System.nanoTime();

    /** Timer thread only. */
    private long slotCount;

    private final class Committer {
        private final String group;
        private final Member member;

        // Timer thread only.
        private long offset = -1;
        private CompletableFuture<Void> lastCommit = CompletableFuture.completedFuture(null);

        Committer(String group, Member member) {
            this.group = group;
            this.member = member;
        }

        /** Latency counts from when the commit was due, so a stall of this process is included. */
        void commit(long dueNanos) {
            lastCommit = member.commit(++offset).thenRun(() -> recordLatency(dueNanos));
            watch(lastCommit);
            watch(member.heartbeat());
        }
    }

    /** Starts without members. */
    CommitLoad() {
        var _ = timer.scheduleAtFixedRate(this::nextSlot, 0, SLOT_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Any thread. */
    void add(String group, Member member) {
        slots.get(memberCount.getAndIncrement() % SLOTS).add(new Committer(group, member));
    }

    /** The latencies of the commits acknowledged since the last call. Throws if any has failed. */
    Histogram takeLatencyMicros() {
        firstFailure.getNow(null);
        return latencyMicros.getIntervalHistogram();
    }

    /** Waits for the commits in flight, and returns the last acknowledged offset of each group. */
    Map<String, Long> stop() throws InterruptedException {
        timer.shutdown();
        if (!timer.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the commit timer does not stop");
        }
        Map<String, Long> offsets = new HashMap<>();
        for (List<Committer> slot : slots) {
            for (Committer committer : slot) {
                Requests.bounded(committer.lastCommit).join();
                offsets.put(committer.group, committer.offset);
            }
        }
        firstFailure.getNow(null);
        return offsets;
    }

    private void nextSlot() {
        long dueNanos = startNanos + slotCount * SLOT_NANOS;
        try {
            slots.get((int) (slotCount++ % SLOTS)).forEach(committer -> committer.commit(dueNanos));
        } catch (RuntimeException failure) {
            firstFailure.completeExceptionally(failure);
        }
    }

    private void recordLatency(long dueNanos) {
        latencyMicros.recordValue((System.nanoTime() - dueNanos) / 1000);
    }

    private void watch(CompletableFuture<Void> response) {
        var _ =
                response.whenComplete((done, failure) -> {
                    if (failure != null) {
                        firstFailure.completeExceptionally(failure);
                    }
                });
    }
}
