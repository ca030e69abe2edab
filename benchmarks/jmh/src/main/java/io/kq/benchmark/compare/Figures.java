package io.kq.benchmark.compare;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** What a measurement found, by name. Printed as {@code name value name value}. */
public final class Figures {

    private final Map<String, Double> byName = new LinkedHashMap<>();

    public Figures with(String name, double value) {
        byName.put(name, value);
        return this;
    }

    Figures with(Figures others) {
        byName.putAll(others.byName);
        return this;
    }

    /** Median and 99th percentile in milliseconds of a histogram of nanoseconds. */
    public Figures with(Histogram nanos) {
        return with("p50", nanos.getValueAtPercentile(50) / 1e6)
                .with("p99", nanos.getValueAtPercentile(99) / 1e6);
    }

    @Override
    public String toString() {
        return byName.entrySet().stream()
                .map(f -> String.format(Locale.ROOT, "%s %.3f", f.getKey(), f.getValue()))
                .collect(Collectors.joining(" "));
    }
}
