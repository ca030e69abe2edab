package io.kq.broker.replication;

import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import io.kq.runtime.EventLoop.Cancellable;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A byte rate that reads share in the order of their requests. The size of a read is known only
 * afterwards, so it reserves its maximum and then settles the difference. Any thread, never blocks.
 */
final class CatchUpPace {

    /** Unused time that counts: pauses between reads are no loss. */
    private static final Duration BURST = Duration.ofMillis(100);

    /** 0: unlimited. */
    private volatile long bytesPerSecond;

    private final EventLoop timers;
    private final Clock clock;

    /** Oldest first. Guarded by this. */
    private final Set<Permit> waiting = new LinkedHashSet<>();

    /** Nothing is taken from it while the rate is unlimited. */
    private final TokenBucket bucket;

    /** Grants the next permit. Guarded by this. */
    private Cancellable timer = () -> {};

    /** The right to one read. Its holder settles it exactly once. */
    final class Permit {
        private final long reservedBytes;
        private final Runnable onGranted;
        private volatile boolean granted;

        /** The rate at which it was reserved; 0 if nothing was. Guarded by the pace. */
        private long reservedAtRate;

        /** The whole read is charged as of this time. Guarded by the pace. */
        private long reservedAtNanos;

        private Permit(long reservedBytes, Runnable onGranted) {
            this.reservedBytes = reservedBytes;
            this.onGranted = onGranted;
        }

        boolean isGranted() {
            return granted;
        }

        /** Replaces the reservation by what was read; 0 also withdraws a waiting request. */
        void settle(long readBytes) {
            synchronized (CatchUpPace.this) {
                waiting.remove(this);
                // A change of the rate has cancelled all debts already.
                if (reservedAtRate > 0 && reservedAtRate == bytesPerSecond) {
                    bucket.take((double) (readBytes - reservedBytes), reservedAtNanos);
                }
            }
            grantDue();
        }
    }

    /** Unlimited until {@link #change}. */
    CatchUpPace(EventLoop timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
        this.bucket = new TokenBucket(1, BURST, clock.nanoTime());
    }

    boolean isLimited() {
        return bytesPerSecond > 0;
    }

    /** Sets the rate, also for those that wait because of the former one; 0: unlimited. */
    void change(long newBytesPerSecond) {
        synchronized (this) {
            if (newBytesPerSecond == bytesPerSecond) {
                return;
            }
            bytesPerSecond = newBytesPerSecond;
            bucket.restart(isLimited() ? (double) bytesPerSecond : bucket.rate(), clock.nanoTime());
        }
        grantDue();
    }

    /**
     * Queues a read of about {@code bytesMax}.
     *
     * @param onGranted runs on any thread, possibly before this returns; must not block
     */
    Permit request(long bytesMax, Runnable onGranted) {
        Permit permit = new Permit(bytesMax, onGranted);
        synchronized (this) {
            waiting.add(permit);
        }
        grantDue();
        return permit;
    }

    private void grantDue() {
        takeDue().forEach(permit -> permit.onGranted.run());
    }

    private synchronized List<Permit> takeDue() {
        long now = clock.nanoTime();
        List<Permit> due = new ArrayList<>();
        Iterator<Permit> queue = waiting.iterator();
        while (queue.hasNext() && (!isLimited() || bucket.debtNanos(now) == 0)) {
            Permit next = queue.next();
            queue.remove();
            if (isLimited()) {
                bucket.take((double) next.reservedBytes, now);
                next.reservedAtNanos = now;
                next.reservedAtRate = bytesPerSecond;
            }
            next.granted = true;
            due.add(next);
        }
        timer.cancel();
        if (!waiting.isEmpty()) {
            timer = timers.schedule(Duration.ofNanos(bucket.debtNanos(now)), this::grantDue);
        }
        return due;
    }
}
