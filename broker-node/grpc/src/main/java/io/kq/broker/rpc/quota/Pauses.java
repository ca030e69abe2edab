package io.kq.broker.rpc.quota;

import io.kq.broker.request.LogTraffic;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.EventLoop;
import java.time.Duration;

/** Lets time pass for calls that are over their quota, and counts it. Any thread. */
record Pauses(EventLoop timers, LogTraffic traffic, QuotaKind kind) {

    /** Shorter ones would cost more than they are worth: the time that is left over counts. */
    private static final long LEAST_NANOS = Duration.ofMillis(20).toNanos();

    /** A quota may be raised, or a call be over, long before its time has come. */
    private static final long MOST_NANOS = Duration.ofSeconds(1).toNanos();

    /** Runs {@code look} when the time is over, or for a look in between. */
    void pause(long waitNanos, Runnable look) {
        long nanos = Math.min(Math.max(waitNanos, LEAST_NANOS), MOST_NANOS);
        timers.schedule(
                Duration.ofNanos(nanos),
                () -> {
                    traffic.paused(kind, nanos);
                    look.run();
                });
    }
}
