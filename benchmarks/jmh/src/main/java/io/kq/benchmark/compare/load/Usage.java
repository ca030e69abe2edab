package io.kq.benchmark.compare.load;

import io.kq.benchmark.compare.cluster.Cluster;
import java.util.Map;

/** Elapsed time, the brokers' CPU time and completed operations: at a moment, or between two. */
record Usage(long nanos, long cpuNanos, long count) {

    static final Usage NONE = new Usage(0, 0, 0);

    static Usage now(Cluster cluster, long count) {
        return new Usage(System.nanoTime(), cluster.cpuTime().toNanos(), count);
    }

    Usage since(Usage start) {
        return new Usage(nanos - start.nanos, cpuNanos - start.cpuNanos, count - start.count);
    }

    Usage plus(Usage other) {
        return new Usage(nanos + other.nanos, cpuNanos + other.cpuNanos, count + other.count);
    }

    /** {@code rate} in operations per second, and {@code cpu} in milliseconds per operation. */
    Map<String, Double> perOperation() {
        return Map.of("rate", perSecond(), "cpu", cpuNanos / 1e6 / count);
    }

    /** {@code rate} in records per second, and {@code cpu} in seconds per 10^9 bytes. */
    Map<String, Double> produced(double recordBytes) {
        return Map.of("rate", perSecond(), "cpu", cpuNanos / recordBytes / count);
    }

    /** {@code rate} in MiB per second, and {@code cpu} in seconds per 10^9 bytes. */
    Map<String, Double> consumed(double recordBytes) {
        double mebibytes = perSecond() * recordBytes / (1 << 20);
        return Map.of("rate", mebibytes, "cpu", cpuNanos / recordBytes / count);
    }

    double perSecond() {
        if (count == 0) {
            throw new IllegalStateException("Nothing completed in the measured time.");
        }
        return count * 1e9 / nanos;
    }
}
