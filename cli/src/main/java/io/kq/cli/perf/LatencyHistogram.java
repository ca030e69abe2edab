package io.kq.cli.perf;

import io.kq.cli.shell.JsonText;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.AtomicHistogram;

/**
 * Counts latencies in buckets that grow with the value: exact below 2.048 ms, within a thousandth
 * above, up to 2^41 µs. Recording allocates nothing and never waits. Any thread.
 */
final class LatencyHistogram {

    /** The promise of the product: a record is acknowledged within this, 99 of 100 times. */
    private static final double P99_MILLIS_PROMISED = 10;

    private static final long MICROS_MAX = 1L << 41;
    private static final int SIGNIFICANT_DIGITS = 3;

    private final AtomicHistogram histogram = new AtomicHistogram(MICROS_MAX, SIGNIFICANT_DIGITS);

    // Exact, unlike the histogram's own mean and maximum.
    private final AtomicLong sumMicros = new AtomicLong();
    private final AtomicLong maxMicros = new AtomicLong();

    /** Counts one; negative is 0. */
    void record(long nanos) {
        long micros = Math.max(0, nanos / 1_000);
        histogram.recordValue(Math.min(micros, MICROS_MAX));
        sumMicros.addAndGet(micros);
        if (micros > maxMicros.get()) {
            maxMicros.accumulateAndGet(micros, Math::max);
        }
    }

    long count() {
        return histogram.getTotalCount();
    }

    long sumMicros() {
        return sumMicros.get();
    }

    /** NaN if nothing was recorded. */
    double averageMillis() {
        return (double) sumMicros.get() / count() / 1_000;
    }

    double maxMillis() {
        return maxMicros.get() / 1_000.0;
    }

    /**
     * The value that this share of all values does not exceed; 0 if nothing was recorded.
     *
     * @param share in [0, 1]
     */
    double quantileMillis(double share) {
        return Math.min(histogram.getValueAtPercentile(100 * share), maxMicros.get()) / 1_000.0;
    }

    /** Whether the promise of the product held. */
    boolean isWithinPromise() {
        return count() > 0 && quantileMillis(0.99) <= P99_MILLIS_PROMISED;
    }

    /** An object of this name, in milliseconds with fractions. */
    void write(JsonText json, String name) {
        json.name(name).beginObject();
        json.name("avg").value(averageMillis());
        json.name("p50").value(quantileMillis(0.5));
        json.name("p95").value(quantileMillis(0.95));
        json.name("p99").value(quantileMillis(0.99));
        json.name("p999").value(quantileMillis(0.999));
        json.name("max").value(maxMillis());
        json.endObject();
    }
}
