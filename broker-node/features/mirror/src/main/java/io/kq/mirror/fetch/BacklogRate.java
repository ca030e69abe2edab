package io.kq.mirror.fetch;

/**
 * Limits how fast one node copies a mirror's backlog. Partitions that have caught up are exempt.
 * Any thread.
 */
final class BacklogRate {

    private static final int FETCH_BYTES_MIN = 1024;

    /** 0: unlimited. */
    private final long bytesPerSecond;

    private long paidAtNanos;

    BacklogRate(long bytesPerSecond, long nowNanos) {
        this.bytesPerSecond = bytesPerSecond;
        this.paidAtNanos = nowNanos;
    }

    synchronized boolean allows(long nowNanos) {
        return bytesPerSecond == 0 || nowNanos - paidAtNanos >= 0;
    }

    /** Charges the bytes of a fetch that was sent at {@code askedNanos}. */
    synchronized void spend(long bytes, long askedNanos) {
        if (bytesPerSecond > 0) {
            paidAtNanos =
                    (allows(askedNanos) ? askedNanos : paidAtNanos)
                            + bytes * 1_000_000_000 / bytesPerSecond;
        }
    }

    /** At most a second's worth. */
    int limit(int fetchBytes) {
        return bytesPerSecond == 0
                ? fetchBytes
                : (int) Math.min(fetchBytes, Math.max(FETCH_BYTES_MIN, bytesPerSecond));
    }
}
