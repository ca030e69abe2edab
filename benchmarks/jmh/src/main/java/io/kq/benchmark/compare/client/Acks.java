package io.kq.benchmark.compare.client;

import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts a producer's acknowledged records, and keeps a failure. Any thread. */
public final class Acks {

    private final LongAdder count = new LongAdder();
    private final Runnable listener;
    private volatile @Nullable Exception failure;

    public Acks() {
        this(() -> {});
    }

    /** Also runs {@code listener} for each acknowledgement, on a thread of the client. */
    public Acks(Runnable listener) {
        this.listener = listener;
    }

    void acknowledged() {
        listener.run();
        count.increment();
    }

    void failed(Exception cause) {
        failure = cause;
    }

    public long count() {
        return count.sum();
    }

    /** Throws if a record has failed. */
    public void verify() {
        Exception cause = failure;
        if (cause != null) {
            throw new IllegalStateException("A record was not acknowledged.", cause);
        }
    }
}
