package io.kq.broker.admin;

import io.kq.broker.rpc.server.CallCounts;
import io.kq.broker.rpc.server.MethodCounts;
import io.kq.runtime.Durations;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All meters of calls: of each port and method how many there were, how long they took, why they
 * failed. What goes through the streams of producers and consumers is told by {@link
 * TrafficMetrics}.
 */
final class RequestMetrics {

    private final Map<String, CallCounts> ports;
    private final MultiGauge openStreams;

    /** One method on one port. */
    private record Row(String port, String method, MethodCounts counts) {

        Labels labels() {
            return Labels.of("port", port, "method", method);
        }
    }

    RequestMetrics(MeterRegistry registry, ScrapedMeters scraped, Map<String, CallCounts> ports) {
        this.ports = ports;
        scraped.durations(
                "kq_request_duration_seconds", "Duration of unary calls", this::durations);
        scraped.counters("kq_request_streams_total", "Streaming calls started", this::streams);
        scraped.counters(
                "kq_request_failures_total",
                "Failed unary and streaming calls, by reason; absent until the first",
                this::failures);
        openStreams =
                MultiGauge.builder("kq.request.open.streams")
                        .description("Streams that are open")
                        .register(registry);
    }

    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        ports.forEach((port, calls) ->
                calls.called()
                        .forEach((method, counts) -> rows.add(new Row(port, method, counts))));
        return rows;
    }

    private Map<Labels, Durations.Counts> durations() {
        Map<Labels, Durations.Counts> durations = new HashMap<>();
        for (Row row : rows()) {
            if (!row.counts().isStream()) {
                durations.put(row.labels(), row.counts().durations());
            }
        }
        return durations;
    }

    private Map<Labels, Long> streams() {
        Map<Labels, Long> streams = new HashMap<>();
        for (Row row : rows()) {
            if (row.counts().isStream()) {
                streams.put(row.labels(), row.counts().begun());
            }
        }
        return streams;
    }

    private Map<Labels, Long> failures() {
        Map<Labels, Long> failures = new HashMap<>();
        for (Row row : rows()) {
            row.counts()
                    .failures()
                    .forEach((reason, count) ->
                            failures.put(row.labels().merge(Labels.of("reason", reason)), count));
        }
        return failures;
    }

    /** Has the meters tell of the streams that are open now. Before a reading. */
    void refresh() {
        openStreams.register(
                rows().stream()
                        .filter(row -> row.counts().isStream())
                        .map(row ->
                                MultiGauge.Row.of(
                                        Tags.of("port", row.port(), "method", row.method()),
                                        row.counts().open()))
                        .toList(),
                true);
    }
}
