package io.kq.broker.history;

/**
 * One measure over time: the last hour as it was measured, the last day by its means of a minute.
 * 8.7 KB. One thread.
 */
final class Line {

    private static final long STEPS_PER_MINUTE = Span.DAY.stepMillis() / Span.HOUR.stepMillis();

    private final Ring hour = new Ring(Span.HOUR.steps());
    private final Ring day = new Ring(Span.DAY.steps());

    /**
     * Adds what was measured.
     *
     * @param step of the {@link Span#HOUR}
     * @param value NaN: not known
     */
    void put(long step, float value) {
        hour.put(step, value);
        long minute = step / STEPS_PER_MINUTE;
        day.put(minute, meanOfMinute(minute));
    }

    private float meanOfMinute(long minute) {
        double sum = 0;
        int known = 0;
        for (long step = minute * STEPS_PER_MINUTE;
                step < (minute + 1) * STEPS_PER_MINUTE;
                step++) {
            float value = hour.at(step);
            if (!Float.isNaN(value)) {
                sum += value;
                known++;
            }
        }
        return known == 0 ? Float.NaN : (float) (sum / known);
    }

    /** So many values from a step of the span on. */
    float[] values(Span span, long first, int count) {
        Ring ring = span == Span.HOUR ? hour : day;
        float[] values = new float[count];
        for (int i = 0; i < count; i++) {
            values[i] = ring.at(first + i);
        }
        return values;
    }
}
