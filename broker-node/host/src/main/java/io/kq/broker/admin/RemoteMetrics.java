package io.kq.broker.admin;

import io.kq.broker.tiering.TierStatus;
import io.kq.broker.tiering.TieredStorage;
import io.kq.log.remote.MeteredObjectStore;
import io.kq.log.remote.MeteredObjectStore.Totals;
import io.kq.log.remote.ObjectStore.Request;
import io.kq.log.remote.read.RemoteLogs;
import io.micrometer.core.instrument.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Tiered storage. A node without a store has none of these meters. */
public final class RemoteMetrics {

    /** The sums over the partitions of a topic that are led here. */
    private record Row(String topic, long localBytes, long remoteBytes, long lagBytes) {

        static Row of(TierStatus tier) {
            return new Row(
                    tier.name().topic(), tier.localBytes(), tier.remoteBytes(), tier.lagBytes());
        }

        Row plus(Row other) {
            return new Row(
                    topic,
                    localBytes + other.localBytes,
                    remoteBytes + other.remoteBytes,
                    lagBytes + other.lagBytes);
        }
    }

    private final ScrapedMeters scraped;
    private final TieredStorage storage;
    private final OmittedRows omitted;
    private final int rowsMax;

    private volatile List<TierStatus> led = List.of();
    private volatile List<Row> rows = List.of();

    public static FeatureMeters of(TieredStorage storage) {
        return target -> new RemoteMetrics(target, storage)::refresh;
    }

    private RemoteMetrics(FeatureMeters.Target target, TieredStorage storage) {
        this.scraped = target.scraped();
        this.storage = storage;
        this.omitted = target.omitted();
        this.rowsMax = target.labelsMax();
        registerPartitions();
        registerStore(storage.store());
        registerCache(storage.reads());
    }

    private void registerPartitions() {
        scraped.gauge(
                "kq_remote_size_bytes",
                "Bytes in remote storage of the partitions led here",
                () -> led.stream().mapToLong(TierStatus::remoteBytes).sum());
        scraped.gauge(
                "kq_remote_upload_lag_bytes",
                "Bytes of the tiered partitions led here that are not uploaded",
                () -> led.stream().mapToLong(TierStatus::lagBytes).sum());
        scraped.gauge(
                "kq_remote_upload_lag_seconds",
                "How long the oldest record that is not uploaded has waited, among partitions led"
                        + " here",
                () -> led.stream().mapToLong(tier -> tier.lagAge().toSeconds()).max().orElse(0));
        ofTopics("kq_remote_topic_local_bytes", "Bytes on this node's disk", Row::localBytes);
        ofTopics("kq_remote_topic_size_bytes", "Bytes in remote storage", Row::remoteBytes);
        ofTopics("kq_remote_topic_upload_lag_bytes", "Bytes that are not uploaded", Row::lagBytes);
    }

    private void ofTopics(String name, String what, ToLongFunction<Row> value) {
        scraped.gauges(
                name,
                what + ", of a tiered topic's partitions led here",
                () -> rows,
                row -> Labels.of("topic", row.topic()),
                value);
    }

    private void registerStore(MeteredObjectStore store) {
        ofRequests("kq_remote_requests_total", "Requests to remote storage", Totals::count);
        ofRequests(
                "kq_remote_request_errors_total",
                "Requests to remote storage that failed after their retries",
                Totals::errorCount);
        ofRequests("kq_remote_request_bytes_total", "Bytes uploaded and downloaded", Totals::bytes);
        scraped.gauge(
                "kq_remote_outage_seconds",
                "How long remote storage has been failing or not responding; 0 if it works",
                () -> store.outage().map(outage -> outage.duration().toSeconds()).orElse(0L));
    }

    private void ofRequests(String name, String what, ToLongFunction<Totals> value) {
        scraped.<Request>counters(
                name,
                what + ", by kind of request",
                () -> List.of(Request.values()),
                request -> Labels.of("request", request.name().toLowerCase(Locale.ROOT)),
                request -> value.applyAsLong(storage.store().totals(request)));
    }

    private void registerCache(RemoteLogs reads) {
        scraped.gauge(
                "kq_remote_cache_used_bytes",
                "Heap of downloaded records and indexes",
                () -> reads.use().usedBytes());
        scraped.gauge(
                "kq_remote_cache_limit_bytes",
                "The limit of kq_remote_cache_used_bytes",
                () -> reads.use().limitBytes());
        scraped.gauge(
                "kq_remote_downloads_waiting",
                "Downloads that wait for a thread or for room in the cache",
                () -> reads.use().waitingCount());
        scraped.counter(
                "kq_remote_cache_hits_total",
                "Reads of remote records that the cache served",
                () -> reads.use().hitCount());
        scraped.counter(
                "kq_remote_cache_misses_total",
                "Downloads of records that a consumer had to wait for",
                () -> reads.use().missCount());
    }

    /** Called before each scrape. */
    private void refresh() {
        led = storage.led().get();
        Map<String, Row> byTopic = new HashMap<>();
        led.forEach(tier -> byTopic.merge(tier.name().topic(), Row.of(tier), Row::plus));
        List<Row> largestFirst =
                byTopic.values().stream()
                        .sorted(Comparator.comparingLong(Row::remoteBytes).reversed())
                        .toList();
        rows = omitted.shown("tiered_topics", largestFirst, rowsMax);
    }

    public static FeatureMeters ofBackups(Supplier<Duration> age) {
        return target -> {
            Gauge.builder("kq.remote.backup.age.seconds", () -> age.get().toMillis() / 1000.0)
                    .description(
                            "On the active controller, the time since its last metadata backup in"
                                    + " the store, or else since its election; 0 on other nodes")
                    .register(target.registry());
            return () -> {};
        };
    }

    public static FeatureMeters ofRestorePoints(Supplier<Duration> age) {
        return target -> {
            Gauge.builder(
                            "kq.remote.restore.point.age.seconds",
                            () -> age.get().toMillis() / 1000.0)
                    .description(
                            "The age of the newest restore point that this node knows, or else how"
                                    + " long it has waited for one; 0 without remote.backup.enable")
                    .register(target.registry());
            return () -> {};
        };
    }
}
