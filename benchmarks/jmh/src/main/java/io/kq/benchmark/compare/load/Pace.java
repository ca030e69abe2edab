package io.kq.benchmark.compare.load;

import java.util.concurrent.locks.LockSupport;

/**
 * Moments at a steady rate, fixed beforehand: who is late does not push the next ones back, so that
 * a latency counted from such a moment holds the waiting too (no coordinated omission).
 */
final class Pace {

    private final double perSecond;
    private final long startNanos = System.nanoTime();
    private long count;

    Pace(double perSecond) {
        this.perSecond = perSecond;
    }

    /** Waits for the next moment and returns it; it may be past. */
    long next() {
        long moment = startNanos + (long) (count++ * (1e9 / perSecond));
        for (long left = moment - System.nanoTime(); left > 0; left = moment - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
        return moment;
    }
}
