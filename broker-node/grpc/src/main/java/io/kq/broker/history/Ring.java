package io.kq.broker.history;

import java.util.Arrays;

/**
 * The newest values of something that is measured at even steps; NaN where it was not. Steps are
 * numbered from the epoch on. One thread.
 */
final class Ring {

    private final float[] values;

    /** Number of the newest step; -1: none yet. */
    private long newest = -1;

    Ring(int capacity) {
        values = new float[capacity];
        Arrays.fill(values, Float.NaN);
    }

    /** A later value of the same step replaces the former one; what is too old is dropped. */
    void put(long step, float value) {
        for (long skipped = Math.max(newest + 1, step - values.length + 1);
                skipped < step;
                skipped++) {
            values[slot(skipped)] = Float.NaN;
        }
        newest = Math.max(newest, step);
        if (holds(step)) {
            values[slot(step)] = value;
        }
    }

    /** NaN: not measured, or too long ago. */
    float at(long step) {
        return holds(step) ? values[slot(step)] : Float.NaN;
    }

    private boolean holds(long step) {
        return step >= 0 && step <= newest && newest - step < values.length;
    }

    private int slot(long step) {
        return (int) (step % values.length);
    }
}
