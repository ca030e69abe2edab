package io.kq.benchmark.tiered;

import io.kq.benchmark.compare.report.Summary;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The figures of one variant's measured rounds. */
record Series(String variant, List<Map<String, Double>> rounds) {

    /** A result line with the median and range of a figure. */
    String line(String label, String figure) {
        return label + ": " + describe(figure);
    }

    /** A result line that starts with this median divided by the reference's. */
    String ratioLine(String label, String figure, Series reference) {
        return String.format(
                Locale.ROOT,
                "%s: %.2fx; %s; %s; n=%d",
                label,
                summary(figure).median() / reference.summary(figure).median(),
                describe(figure),
                reference.describe(figure),
                rounds.size());
    }

    private String describe(String figure) {
        return variant + " " + summary(figure).withRange();
    }

    private Summary summary(String figure) {
        return Summary.of(
                        rounds.stream()
                                .map(one -> Objects.requireNonNull(one.get(figure)))
                                .toList())
                .orElseThrow();
    }
}
