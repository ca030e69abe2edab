package io.kq.runtime;

import java.time.Duration;

/** How long a caller may ask to wait. */
public final class Waits {

    /** Whoever says longer means for ever, and counted from now a longer time would overflow. */
    public static final Duration LONGEST = Duration.ofDays(3_650);

    private Waits() {}

    /**
     * At most {@link #LONGEST}.
     *
     * @throws IllegalArgumentException it is negative
     */
    public static Duration bounded(String name, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException(name + " is negative: " + time);
        }
        return time.compareTo(LONGEST) > 0 ? LONGEST : time;
    }
}
