package io.kq.broker.disk;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The durations that ended in the last minute. Times are passed in; not thread-safe. */
final class Samples {
    static final Duration KEPT = Duration.ofMinutes(1);

    private record Sample(long endNanos, long nanos) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    void add(long nanos, long nowNanos) {
        samples.addLast(new Sample(nowNanos, nanos));
        while (nowNanos - samples.getFirst().endNanos() > KEPT.toNanos()) {
            samples.removeFirst();
        }
    }

    /** In nanoseconds, shortest first. */
    long[] within(Duration window, long nowNanos) {
        return samples.stream()
                .filter(sample -> nowNanos - sample.endNanos() <= window.toNanos())
                .mapToLong(Sample::nanos)
                .sorted()
                .toArray();
    }

    /** Zero if there are none. */
    static long percentile(long[] sorted, int percent) {
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) * percent / 100];
    }
}
