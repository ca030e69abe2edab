package io.kq.broker.access;

import io.kq.runtime.Backoff;
import java.time.Duration;

/**
 * How long a client has to wait that shows one token after the other and none that holds. Of one
 * connection: to make another one costs him more than a look at a token costs the node, and nobody
 * else waits with him. Any thread; time is passed in.
 */
public final class LoginPauses {

    /** Somebody may go on for a while with a token that has just ended. */
    static final int FREE = 10;

    /** Others may use the same connection, by way of a proxy: they wait no longer than this. */
    private static final Backoff BACKOFF = Backoff.ofMillis(100, 1_000);

    /** Since the last one that held. Guarded by this. */
    private int failures;

    /** Of the last failure. Guarded by this. */
    private long failedAtNanos;

    /** Until a token is looked at that is not known yet; zero: now. */
    public synchronized Duration left(long nowNanos) {
        if (failures < FREE) {
            return Duration.ZERO;
        }
        long pause = BACKOFF.delay(failures - FREE).toNanos();
        return Duration.ofNanos(Math.max(0, failedAtNanos + pause - nowNanos));
    }

    /** A token did not hold. */
    public synchronized void failed(long nowNanos) {
        failures++;
        failedAtNanos = nowNanos;
    }

    /** A token held. */
    public synchronized void succeeded() {
        failures = 0;
    }
}
