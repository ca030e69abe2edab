package io.kq.broker.history;

/** How far back lines go, and in which steps. */
public enum Span {
    HOUR(5_000, 720),
    DAY(60_000, 1_440);

    private final long stepMillis;
    private final int steps;

    Span(long stepMillis, int steps) {
        this.stepMillis = stepMillis;
        this.steps = steps;
    }

    public long stepMillis() {
        return stepMillis;
    }

    /** How long ago its first step is. */
    public long reachMillis() {
        return stepMillis * steps;
    }

    int steps() {
        return steps;
    }

    /** The number of the step that a moment is in. */
    long stepOf(long epochMillis) {
        return Math.floorDiv(epochMillis, stepMillis);
    }
}
