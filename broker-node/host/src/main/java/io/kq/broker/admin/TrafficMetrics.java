package io.kq.broker.admin;

import io.kq.broker.request.LogTraffic;
import io.kq.protocol.quota.QuotaKind;
import io.kq.runtime.Durations;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;
import java.util.Map;

/**
 * All meters of what producers send and consumers get. A batch that another node passed on counts
 * where it was appended, so that the sum over all nodes is the cluster's.
 */
final class TrafficMetrics {

    private TrafficMetrics() {}

    static void register(ScrapedMeters meters, LogTraffic traffic) {
        meters.counter(
                "kq_produce_batches_total",
                "Batches appended to partitions led here",
                traffic::producedBatches);
        meters.counter(
                "kq_produce_records_total",
                "Records appended to partitions led here",
                traffic.all()::producedRecords);
        meters.counter(
                "kq_produce_bytes_total",
                "Bytes of batches appended to partitions led here, as producers compressed them",
                traffic.all()::producedBytes);
        meters.counters(
                "kq_produce_failures_total",
                "Batches rejected or with an unknown outcome, by reason; absent until the first",
                () -> byReason(traffic.failures()));
        meters.durations(
                "kq_produce_ack_duration_seconds",
                "Time from a batch's arrival to its acknowledgement, including replication and"
                        + " forwarding",
                () -> Map.of(Labels.EMPTY, traffic.acknowledgements()));
        meters.counter(
                "kq_fetch_records_total",
                "Records sent to consumers from replicas on this node; counts offsets in compacted"
                        + " ranges",
                traffic.all()::fetchedRecords);
        meters.counter(
                "kq_fetch_bytes_total",
                "Bytes sent to consumers from replicas on this node",
                traffic.all()::fetchedBytes);
        meters.durations(
                "kq_quota_pause_duration_seconds",
                "Time for which calls were throttled, by quota",
                () -> pauses(traffic));
    }

    private static Map<Labels, Durations.Counts> pauses(LogTraffic traffic) {
        Map<Labels, Durations.Counts> rows = new HashMap<>();
        for (QuotaKind quota : QuotaKind.values()) {
            if (quota != QuotaKind.CONNECTION_CREATION_RATE) {
                rows.put(Labels.of("quota", quota.key()), traffic.pauses(quota));
            }
        }
        return rows;
    }

    private static Map<Labels, Long> byReason(Map<String, Long> failures) {
        Map<Labels, Long> rows = new HashMap<>();
        failures.forEach((reason, count) -> rows.put(Labels.of("reason", reason), count));
        return rows;
    }
}
