package io.kq.broker.membership;

import io.kq.runtime.work.WorkAge;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a broker's session has kept breaking. Nodes reconnect within milliseconds, so their own
 * work goes on, but a client that must log in and find its coordinator each time gets nowhere.
 * Times are passed in. Any thread.
 */
final class SessionLosses {

    /** A session that lasts so long ends the series, and clients have had time to resume. */
    private static final Duration STABLE = Duration.ofSeconds(15);

    /** More than a rolling restart of five voters causes. */
    private static final int COUNT_MIN = 6;

    private long count;
    private long firstNanos;
    private long lastNanos;

    synchronized void add(long nowNanos) {
        if (count == 0 || isStable(nowNanos)) {
            count = 0;
            firstNanos = nowNanos;
        }
        count++;
        lastNanos = nowNanos;
    }

    /** From the first loss to the last, so that a short series never becomes overdue. */
    synchronized Optional<WorkAge> age(long nowNanos) {
        return count < COUNT_MIN || isStable(nowNanos)
                ? Optional.empty()
                : Optional.of(
                        new WorkAge(
                                "it broke " + count + " times",
                                Duration.ofNanos(lastNanos - firstNanos)));
    }

    private boolean isStable(long nowNanos) {
        return nowNanos - lastNanos >= STABLE.toNanos();
    }
}
