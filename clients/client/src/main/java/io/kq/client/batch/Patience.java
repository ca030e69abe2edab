package io.kq.client.batch;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How long a partition's records wait to be acknowledged. Time in which a quota holds them back
 * does not count. On the loop.
 */
final class Patience {

    private final Duration deliveryTimeout;
    private long beganNanos;

    Patience(Duration deliveryTimeout, long nowNanos) {
        this.deliveryTimeout = deliveryTimeout;
        this.beganNanos = nowNanos;
    }

    /** Nobody is to blame for what has not come through until now. */
    void beginAnew(long nowNanos) {
        beganNanos = nowNanos;
    }

    boolean mayHaveEnded(long nowNanos) {
        return nowNanos - beganNanos >= deliveryTimeout.toNanos();
    }

    /** Whatever was begun until then has waited for too long. */
    long oldestNanos(long nowNanos) {
        return nowNanos - deliveryTimeout.toNanos();
    }

    /**
     * What their senders are told.
     *
     * @param cause the last refusal, if there was one
     */
    RejectedException timedOut(boolean isLed, @Nullable RejectedException cause) {
        String why = isLed ? "" : "; the partition has no leader";
        if (cause != null) {
            why = "; last error: " + cause.getMessage() + " [" + cause.code() + "]";
        }
        return new RejectedException(
                ErrorCode.DEADLINE_EXCEEDED,
                "not acknowledged within " + deliveryTimeout.toMillis() / 1000.0 + " s" + why,
                true,
                cause == null ? Map.of() : Map.of("last_reason", cause.code().name()));
    }
}
