package io.kq.system.driver;

import io.kq.protocol.RejectedException;
import io.kq.runtime.Threads;
import io.kq.system.history.Event;
import io.kq.system.history.Event.Acks;
import io.kq.system.history.HistoryWriter;
import io.kq.system.history.WrittenValue;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A producer that writes values of its own to all partitions, in turn and at an even pace. A
 * partition that does not answer holds up no other: only so many writes to it may be under way.
 */
final class Writer implements AutoCloseable {

    private static final int UNDER_WAY_MAX = 40;
    private static final int SIZE_MAX = 300;

    /** How often a writer without a pause replaces its completed writes. */
    private static final Duration REFILL_INTERVAL = Duration.ofMillis(2);

    private final int number;
    private final Acks acks;
    private final Plan plan;
    private final HistoryWriter history;
    private final Progress progress;
    private final Clients.Producer producer;
    private final ScheduledExecutorService ticks;
    private final AtomicIntegerArray underWay;
    private final AtomicLong acknowledged = new AtomicLong();
    private long written;
    private boolean suspended;

    Writer(
            int number,
            Acks acks,
            Plan plan,
            Clients clients,
            HistoryWriter history,
            Progress progress) {
        this.number = number;
        this.acks = acks;
        this.plan = plan;
        this.history = history;
        this.progress = progress;
        underWay = new AtomicIntegerArray(plan.partitions());
        producer = clients.producer(plan, "writer-" + number, acks);
        ticks = Threads.scheduler("writer-" + number);
    }

    void start() {
        long pauseNanos = (plan.pause().isZero() ? REFILL_INTERVAL : plan.pause()).toNanos();
        var _ = ticks.scheduleWithFixedDelay(this::turn, 0, pauseNanos, TimeUnit.NANOSECONDS);
    }

    /** One record to each partition that answers; without a pause, as many as may be under way. */
    private synchronized void turn() {
        for (int partition = 0; partition < plan.partitions() && !suspended; partition++) {
            int room = UNDER_WAY_MAX - underWay.get(partition);
            int count = plan.pause().isZero() ? room : Math.min(room, 1);
            for (int i = 0; i < count; i++) {
                write(partition);
            }
        }
    }

    private void write(int partition) {
        long value = WrittenValue.of(number, written++);
        byte[] bytes = WrittenValue.bytes(value, partition, (int) (written * 37 % SIZE_MAX));
        underWay.incrementAndGet(partition);
        history.write(t -> new Event.Sent(t, value, partition, acks));
        var _ =
                producer.send(partition, bytes)
                        .whenComplete((offset, failure) -> {
                            underWay.decrementAndGet(partition);
                            ended(value, partition, offset, failure);
                        });
    }

    private void ended(
            long value, int partition, @Nullable Long offset, @Nullable Throwable failure) {
        if (offset != null) {
            history.write(t -> new Event.Acked(t, value, partition, offset));
            acknowledged.incrementAndGet();
            if (acks == Acks.ALL) {
                progress.acked(partition);
            }
            return;
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        boolean definite = cause instanceof RejectedException e && e.definite();
        String code = cause instanceof RejectedException e ? e.code().name() : "" + cause;
        progress.failed(definite);
        history.write(t -> new Event.Failed(t, value, partition, definite, code));
    }

    /** Any thread. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** Sends nothing until {@link #resume}; returns when every write has its outcome. */
    void suspend() {
        synchronized (this) {
            suspended = true;
        }
        producer.flush();
    }

    synchronized void resume() {
        suspended = false;
    }

    /** Stops writing and waits for the end of each write. */
    void finish() {
        ticks.shutdown();
        try {
            // A turn waits at most for room and for metadata.
            if (!ticks.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("writer " + number + " does not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        producer.flush();
    }

    @Override
    public void close() {
        ticks.shutdownNow();
        producer.close();
    }
}
