package io.kq.benchmark.compare.load;

/** The longest time between two events. Any thread. */
final class Gap {
    private long lastNanos = System.nanoTime();
    private long longestNanos;

    /** Forgets the gaps that have ended. */
    synchronized void start() {
        longestNanos = 0;
    }

    synchronized void event() {
        long nowNanos = System.nanoTime();
        longestNanos = Math.max(longestNanos, nowNanos - lastNanos);
        lastNanos = nowNanos;
    }

    synchronized double seconds() {
        return longestNanos / 1e9;
    }
}
