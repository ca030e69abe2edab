package io.kq.mirror.fetch;

import io.kq.runtime.TokenBucket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Limits how fast one node copies a mirror's backlog. Partitions that have caught up are exempt.
 * Any thread.
 */
final class BacklogRate {

    private static final int FETCH_BYTES_MIN = 1024;

    private final @Nullable TokenBucket bucket;

    /** A rate of 0 is unlimited. */
    BacklogRate(long bytesPerSecond, long nowNanos) {
        bucket =
                bytesPerSecond == 0
                        ? null
                        : new TokenBucket((double) bytesPerSecond, Duration.ZERO, nowNanos);
    }

    boolean allows(long nowNanos) {
        return bucket == null || bucket.debtNanos(nowNanos) == 0;
    }

    /** Charges the bytes of a fetch that was sent at {@code askedNanos}. */
    void spend(long bytes, long askedNanos) {
        if (bucket != null) {
            bucket.take((double) bytes, askedNanos);
        }
    }

    /** At most a second's worth. */
    int limit(int fetchBytes) {
        return bucket == null
                ? fetchBytes
                : (int) Math.min(fetchBytes, Math.max(FETCH_BYTES_MIN, bucket.rate()));
    }
}
