package io.kq.broker.admin;

import io.kq.broker.census.Census;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.runtime.Durations;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** All meters of what is on this node's disks. */
final class LogMetrics {

    private final HostedPartitions partitions;
    private final Supplier<List<DirectoryReport>> directories;
    private final OmittedRows omitted;
    private final int topicRowsMax;
    private final List<Column> columns;
    private final MultiGauge topicBytes;
    private final StableOffsetMetrics stableOffsets;

    /** As of the last {@link #refresh}. */
    private volatile List<DirectoryReport> reports = List.of();

    /** One number of each directory; a negative one is not known, and not shown. */
    private record Column(MultiGauge gauge, ToLongFunction<DirectoryReport> value) {}

    private record TopicRow(String topic, long bytes) {}

    /**
     * Registers the meters.
     *
     * @param topicRowsMax topics with a meter of their own at most, the largest ones
     */
    LogMetrics(
            MeterRegistry registry,
            ScrapedMeters scraped,
            MeterSources sources,
            OmittedRows omitted,
            int topicRowsMax) {
        this.omitted = omitted;
        this.partitions = sources.partitions();
        this.directories = sources.directories();
        this.topicRowsMax = topicRowsMax;
        this.columns = columns(registry);
        this.stableOffsets = new StableOffsetMetrics(registry, sources, omitted, topicRowsMax);
        this.topicBytes =
                MultiGauge.builder("kq.log.topic.bytes")
                        .description("Size of a topic's replicas on this node; largest topics only")
                        .register(registry);
        scraped.durations(
                "kq_log_fsync_duration_seconds", "Duration of the fsync of one log", this::syncs);
    }

    private static List<Column> columns(MeterRegistry registry) {
        return List.of(
                column(
                        registry,
                        "writable",
                        "1 if the data directory is writable; 0 if it is full, failed or offline",
                        report -> report.health() == DiskHealth.WRITABLE ? 1 : 0),
                column(
                        registry,
                        "partitions",
                        "Partitions with a log in the data directory",
                        DirectoryReport::partitionCount),
                column(
                        registry,
                        "quarantined.partitions",
                        "Partitions in the data directory whose data are damaged: they are not"
                                + " served",
                        DirectoryReport::quarantinedCount),
                column(
                        registry,
                        "segments",
                        "Segment files in the data directory",
                        DirectoryReport::segmentCount),
                column(
                        registry,
                        "used.bytes",
                        "Bytes of the segment files in the data directory",
                        DirectoryReport::usedBytes),
                column(
                        registry,
                        "free.bytes",
                        "Free bytes on the directory's file system, including the reserve",
                        DirectoryReport::freeBytes),
                column(
                        registry,
                        "reserve.bytes",
                        "Bytes kept free on the file system; appends are rejected below this",
                        DirectoryReport::reserveBytes),
                column(
                        registry,
                        "size.bytes",
                        "Total size of the directory's file system",
                        DirectoryReport::totalBytes));
    }

    private static Column column(
            MeterRegistry registry,
            String name,
            String what,
            ToLongFunction<DirectoryReport> value) {
        return new Column(
                MultiGauge.builder("kq.log.directory." + name).description(what).register(registry),
                value);
    }

    private Map<Labels, Durations.Counts> syncs() {
        Map<Labels, Durations.Counts> syncs = new HashMap<>();
        for (DirectoryReport report : reports) {
            syncs.put(Labels.of("directory", report.directory().toString()), report.syncs());
        }
        return syncs;
    }

    /** Has the meters tell of directories and topics as they are now. Before a reading. */
    void refresh(Census census) {
        List<DirectoryReport> now = directories.get();
        reports = now;
        stableOffsets.refresh(census);
        for (Column column : columns) {
            column.gauge()
                    .register(
                            now.stream()
                                    .filter(report -> column.value().applyAsLong(report) >= 0)
                                    .map(report -> row(report, column))
                                    .toList(),
                            true);
        }
        topicBytes.register(
                omitted.shown("topic_sizes", topics(census), topicRowsMax).stream()
                        .map(row -> MultiGauge.Row.of(Tags.of("topic", row.topic()), row.bytes()))
                        .toList(),
                true);
    }

    private static MultiGauge.Row<Number> row(DirectoryReport report, Column column) {
        return MultiGauge.Row.of(
                Tags.of("directory", report.directory().toString()),
                column.value().applyAsLong(report));
    }

    /** The largest first. */
    private List<TopicRow> topics(Census census) {
        Map<String, Long> bytes = new TreeMap<>();
        census.hosted()
                .forEach(one ->
                        bytes.merge(one.topic().name(), partitions.sizeBytes(one.id()), Long::sum));
        return bytes.entrySet().stream()
                .filter(topic -> topic.getValue() > 0)
                .map(topic -> new TopicRow(topic.getKey(), topic.getValue()))
                .sorted(Comparator.comparingLong(TopicRow::bytes).reversed())
                .toList();
    }
}
