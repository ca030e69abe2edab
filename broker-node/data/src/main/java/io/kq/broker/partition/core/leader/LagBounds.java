package io.kq.broker.partition.core.leader;

import java.time.Duration;

/**
 * How long an ISR member may be behind the leader's log end before it is removed (rule 17).
 *
 * @param lagMaxNanos the limit while it is subscribed
 * @param absenceMaxNanos the limit while it is not subscribed, even if other nodes can reach it
 */
public record LagBounds(long lagMaxNanos, long absenceMaxNanos) {

    /** Caps the limit for a disconnected member at that for a slow one. */
    public static LagBounds of(Duration lagMax, Duration absenceMax) {
        return new LagBounds(lagMax.toNanos(), Math.min(lagMax.toNanos(), absenceMax.toNanos()));
    }
}
