package io.kq.log.compaction;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.TokenBucket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits the rate at which a node decompresses large batches on its event loops. A batch of a few
 * KiB can expand to 64 MiB, which blocks a loop for a quarter of a second. Thread-safe; time is
 * passed in.
 */
public final class DecompressionLimiter {

    /** A batch that decompresses to at most this size is not limited. */
    static final int FREE_BYTES = 1 << 20;

    /** About a tenth of one thread's time. */
    private static final int BYTES_PER_SECOND = 32 << 20;

    /** Keeps a jump of the wall clock from overflowing. */
    private static final long STEP_MILLIS_MAX = 3_600_000;

    private final TokenBucket bucket = new TokenBucket(BYTES_PER_SECOND, Duration.ZERO, 0);

    /** Guarded by this. */
    private long elapsedNanos;

    /** Guarded by this. */
    private long asOfMillis;

    /**
     * Rejects a batch while earlier ones exceed the rate.
     *
     * @throws RejectedException OVERLOADED
     */
    synchronized void require(long nowMillis) {
        if (bucket.debtNanos(monotonicNanos(nowMillis)) > 0) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "too many large batches that the broker has to decompress or recompress");
        }
    }

    synchronized void took(int bytes, long nowMillis) {
        bucket.take(bytes, monotonicNanos(nowMillis));
    }

    /** Counts only forward steps, so that setting the wall clock back does not prolong a debt. */
    private long monotonicNanos(long nowMillis) {
        long stepMillis = Math.min(Math.max(0, nowMillis - asOfMillis), STEP_MILLIS_MAX);
        elapsedNanos += TimeUnit.MILLISECONDS.toNanos(stepMillis);
        asOfMillis = nowMillis;
        return elapsedNanos;
    }
}
