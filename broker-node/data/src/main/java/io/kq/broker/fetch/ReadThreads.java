package io.kq.broker.fetch;

import io.kq.runtime.Clock;
import io.kq.runtime.work.PendingWork;
import io.kq.runtime.work.WorkAge;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Runs reads that may wait for the disk, and tracks their age, including the time in the queue. Any
 * thread may call it.
 */
final class ReadThreads implements Executor {

    private final Executor threads;
    private final PendingWork pending;

    ReadThreads(Executor threads, Clock clock) {
        this.threads = threads;
        this.pending = new PendingWork(clock);
    }

    @Override
    public void execute(Runnable read) {
        submit(new Object(), read);
    }

    /**
     * Starts a read that wakes a stream when it is done. Its age stops before the wake-up, because
     * the thread may then serve the stream for as long as that has records.
     *
     * @param read creates the read, given the callback that it must run when it is done
     */
    <T extends Runnable> T start(Function<Runnable, T> read, Runnable wake) {
        Object key = new Object();
        T task =
                read.apply(() -> {
                    pending.finish(key);
                    wake.run();
                });
        submit(key, task);
        return task;
    }

    private void submit(Object key, Runnable read) {
        pending.begin(key);
        threads.execute(() -> {
            try {
                read.run();
            } finally {
                pending.finish(key);
            }
        });
    }

    Optional<WorkAge> oldest() {
        return pending.oldest();
    }
}
