package io.kq.runtime.work;

import java.time.Duration;

/**
 * How long a piece of work has been unfinished.
 *
 * @param subject such as "shard 2", or empty. Everybody who may check health sees it, so it must
 *     not name a topic, group or user.
 */
public record WorkAge(String subject, Duration age) {

    /** Longer than a failover takes, and short enough for an alert within 30 s. */
    public static final Duration OVERDUE = Duration.ofSeconds(15);

    public boolean isOverdue() {
        return age.compareTo(OVERDUE) >= 0;
    }

    /** The older of the two. */
    public WorkAge older(WorkAge other) {
        return age.compareTo(other.age) >= 0 ? this : other;
    }
}
