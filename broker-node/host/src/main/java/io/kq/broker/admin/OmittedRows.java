package io.kq.broker.admin;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Shows what {@code metrics.topic.labels.max} leaves out. */
final class OmittedRows {

    private final Map<String, Long> byKind = new ConcurrentHashMap<>();

    OmittedRows(ScrapedMeters scraped) {
        scraped.gauges(
                "kq_metrics_omitted",
                "Topics, partitions, replicas or groups without series of their own because of"
                        + " metrics.topic.labels.max, by kind",
                () -> List.copyOf(byKind.entrySet()),
                kind -> Labels.of("kind", kind.getKey()),
                Map.Entry::getValue);
    }

    /** The rows that are shown. */
    <T> List<T> shown(String kind, TopRows<T> top) {
        byKind.put(kind, top.omitted());
        return top.rows();
    }

    /** The first rows of a sorted list. */
    <T> List<T> shown(String kind, List<T> sorted, int rowsMax) {
        int count = Math.min(sorted.size(), rowsMax);
        byKind.put(kind, (long) sorted.size() - count);
        return sorted.subList(0, count);
    }
}
