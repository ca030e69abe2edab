package io.kq.broker.request;

import io.kq.broker.quota.Spender;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Charges the time that a listener's threads spend on one request or call to the client's {@code
 * request_percentage} (KIP-124). Without such a quota it does not read the clock. Any thread.
 */
public final class RequestTime implements AutoCloseable {

    /** For requests that no quota applies to. */
    public static final RequestTime EXEMPT = new RequestTime(null);

    /** As in Kafka, so that heartbeats get through and clients do not time out. */
    private static final long THROTTLE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    /** A quota of 1 pays for a hundredth of a second each second. */
    private static final double NANOS_PER_UNIT = 1e7;

    private static final long NOT_TIMED = Long.MIN_VALUE;

    private record Meter(Spender spender, Clock clock, LogTraffic traffic) {}

    private final @Nullable Meter meter;

    private RequestTime(@Nullable Meter meter) {
        this.meter = meter;
    }

    RequestTime(Spender spender, Clock clock, LogTraffic traffic) {
        this(new Meter(spender, clock, traffic));
    }

    /** Begins a piece of work. Pass the result to {@link #end}. */
    public long begin() {
        return meter != null && meter.spender().isBound() ? meter.clock().nanoTime() : NOT_TIMED;
    }

    /** Charges the time since {@link #begin}. */
    public void end(long begun) {
        if (meter != null && begun != NOT_TIMED) {
            charge(meter.clock().nanoTime() - begun);
        }
    }

    /** Charges work that the listener has timed itself. */
    public void charge(long nanos) {
        if (meter != null) {
            meter.spender().spend(nanos / NANOS_PER_UNIT);
        }
    }

    /** How long the listener must delay the client's next request, which it then has to do. */
    public Duration throttle() {
        long nanos = meter == null ? 0 : Math.min(meter.spender().waitNanos(), THROTTLE_NANOS_MAX);
        if (meter != null && nanos > 0) {
            meter.traffic().paused(QuotaKind.REQUEST_PERCENTAGE, nanos);
        }
        return Duration.ofNanos(nanos);
    }

    @Override
    public void close() {
        if (meter != null) {
            meter.spender().close();
        }
    }
}
