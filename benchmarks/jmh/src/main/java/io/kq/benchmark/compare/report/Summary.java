package io.kq.benchmark.compare.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The median and the range of some rounds. */
public record Summary(double median, double min, double max) {

    /** Empty without values. */
    public static Optional<Summary> of(List<Double> values) {
        if (values.isEmpty()) {
            return Optional.empty();
        }
        List<Double> sorted = values.stream().sorted().toList();
        int last = sorted.size() - 1;
        double median = (sorted.get(last / 2) + sorted.get((last + 1) / 2)) / 2;
        return Optional.of(new Summary(median, sorted.get(0), sorted.get(last)));
    }

    boolean overlaps(Summary other) {
        return min <= other.max && other.min <= max;
    }

    public String withRange() {
        String range = min < max ? " (" + format(min) + " to " + format(max) + ")" : "";
        return format(median) + range;
    }

    /** With about three significant digits. */
    static String format(double value) {
        if (value >= 10_000) {
            return format(value / 1000) + " k";
        }
        if (value >= 100) {
            return Long.toString(Math.round(value));
        }
        return value >= 10
                ? String.format(Locale.ROOT, "%.1f", value)
                : String.format(Locale.ROOT, "%.2f", value);
    }
}
