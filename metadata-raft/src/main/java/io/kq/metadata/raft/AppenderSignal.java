package io.kq.metadata.raft;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * The signal that wakes a log appender's thread. Unlike Ratis' own class, it remembers a signal
 * that arrives just before the thread waits; a lost signal would delay the entry until the next
 * heartbeat. One thread waits; any may signal.
 */
final class AppenderSignal extends AwaitForSignal {

    private final Semaphore signals = new Semaphore(0);

    AppenderSignal(Object name) {
        super(name);
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean signalled = time > 0 && signals.tryAcquire(time, unit);
        // The caller looks for work next, which covers every signal so far.
        return signals.drainPermits() > 0 || signalled;
    }

    @Override
    public void signal() {
        signals.release();
    }
}
