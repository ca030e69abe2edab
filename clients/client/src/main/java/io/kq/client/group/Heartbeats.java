package io.kq.client.group;

import io.kq.runtime.Clock;
import java.time.Duration;

/** Who said something last on one stream to a coordinator, and when. On the loop. */
final class Heartbeats {

    /** A coordinator that answers none of so many heartbeats is lost. */
    private static final double MISSED_MAX = 2.5;

    /** Looked at later than that, this process stood still for a while. */
    private static final Duration LATE = Duration.ofMillis(300);

    /**
     * How often that is an excuse before something is heard again: a process that is always late
     * would stay with a coordinator that is gone.
     */
    private static final int LATE_MAX = 5;

    private final Clock clock;
    private final Duration interval;
    private long heardNanos;
    private long saidNanos;
    private long lookedNanos;
    private int late;

    /** Of a stream that begins now. */
    Heartbeats(Clock clock, Duration interval) {
        this.clock = clock;
        this.interval = interval;
        this.heardNanos = clock.nanoTime();
        this.saidNanos = heardNanos;
        this.lookedNanos = heardNanos;
    }

    /** The coordinator is there. */
    void heard() {
        heardNanos = clock.nanoTime();
        late = 0;
    }

    /** Whether one is to be sent now; counted from the last time that this said so. */
    boolean isDue(long now) {
        boolean due = now - saidNanos >= interval.toNanos();
        if (due) {
            saidNanos = now;
        }
        return due;
    }

    /**
     * Whether the coordinator has been silent for too long. What it said while this process stood
     * still is not heard yet: many members on one busy machine would all leave it at once.
     */
    boolean isSilent(long now) {
        long unseen = now - lookedNanos;
        lookedNanos = now;
        if (unseen >= LATE.toNanos() && late < LATE_MAX) {
            late++;
            heardNanos = Math.min(now, heardNanos + unseen);
        }
        return now - heardNanos >= interval.toNanos() * MISSED_MAX;
    }
}
