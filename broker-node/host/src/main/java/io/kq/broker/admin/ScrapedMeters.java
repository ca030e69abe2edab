package io.kq.broker.admin;

import io.kq.runtime.Durations;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Meters of what was counted elsewhere, read when Prometheus asks, with a row for each set of
 * labels that there is then. Micrometer's counters have fixed rows, and its histograms want to be
 * told each single time, which is more than an append may cost.
 */
final class ScrapedMeters {

    private final PrometheusRegistry registry;

    ScrapedMeters(PrometheusRegistry registry) {
        this.registry = registry;
    }

    /** A number that only grows. {@code name}: as Prometheus shows it, with {@code _total}. */
    void counter(String name, String what, LongSupplier value) {
        counters(name, what, () -> Map.of(Labels.EMPTY, value.getAsLong()));
    }

    /**
     * Numbers that only grow.
     *
     * @param name as Prometheus shows it, with {@code _total}
     */
    void counters(String name, String what, Supplier<Map<Labels, Long>> rows) {
        Collector collector =
                () -> {
                    CounterSnapshot.Builder snapshot =
                            CounterSnapshot.builder().name(name).help(what);
                    rows.get()
                            .forEach((labels, count) ->
                                    snapshot.dataPoint(
                                            CounterDataPointSnapshot.builder()
                                                    .labels(labels)
                                                    .value(count)
                                                    .build()));
                    return snapshot.build();
                };
        registry.register(collector);
    }

    /** A counter for each row. */
    <T> void counters(
            String name,
            String what,
            Supplier<List<T>> rows,
            Function<T, Labels> labels,
            ToLongFunction<T> value) {
        counters(
                name,
                what,
                () -> rows.get().stream().collect(Collectors.toMap(labels, value::applyAsLong)));
    }

    /** A gauge for each row. */
    <T> void gauges(
            String name,
            String what,
            Supplier<List<T>> rows,
            Function<T, Labels> labels,
            ToLongFunction<T> value) {
        Collector collector =
                () -> {
                    GaugeSnapshot.Builder snapshot = GaugeSnapshot.builder().name(name).help(what);
                    for (T row : rows.get()) {
                        snapshot.dataPoint(
                                GaugeDataPointSnapshot.builder()
                                        .labels(labels.apply(row))
                                        .value((double) value.applyAsLong(row))
                                        .build());
                    }
                    return snapshot.build();
                };
        registry.register(collector);
    }

    /** A gauge without labels. */
    void gauge(String name, String what, LongSupplier value) {
        gauges(name, what, () -> List.of(value), row -> Labels.EMPTY, LongSupplier::getAsLong);
    }

    /**
     * Durations.
     *
     * @param name as Prometheus shows it, with {@code _seconds}
     */
    void durations(String name, String what, Supplier<Map<Labels, Durations.Counts>> rows) {
        Collector collector =
                () -> {
                    HistogramSnapshot.Builder snapshot =
                            HistogramSnapshot.builder().name(name).help(what);
                    rows.get()
                            .forEach((labels, counts) -> snapshot.dataPoint(point(labels, counts)));
                    return snapshot.build();
                };
        registry.register(collector);
    }

    private static HistogramDataPointSnapshot point(Labels labels, Durations.Counts counts) {
        return HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(
                        ClassicHistogramBuckets.of(Durations.boundsSeconds(), counts.buckets()))
                .sum(counts.totalSeconds())
                .labels(labels)
                .build();
    }
}
