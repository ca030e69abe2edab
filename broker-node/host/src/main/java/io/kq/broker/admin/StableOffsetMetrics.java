package io.kq.broker.admin;

import io.kq.broker.census.Census;
import io.kq.broker.census.TopicPartitionImage;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** How far open transactions hold back read_committed consumers of the partitions led here. */
final class StableOffsetMetrics {
    private final MeterSources sources;
    private final OmittedRows omitted;
    private final int rowsMax;
    private final MultiGauge lagOfPartitions;

    /** As of the last {@link #refresh}. */
    private volatile long largestLag;

    private record Row(String topic, int partition, long lag) {
        Tags tags() {
            return Tags.of("topic", topic, "partition", Integer.toString(partition));
        }
    }

    /**
     * Registers the meters.
     *
     * @param rowsMax partitions with a meter of their own at most, those with the largest lag
     */
    StableOffsetMetrics(
            MeterRegistry registry, MeterSources sources, OmittedRows omitted, int rowsMax) {
        this.omitted = omitted;
        this.sources = sources;
        this.rowsMax = rowsMax;
        Gauge.builder("kq.log.stable.offset.lag.max.records", () -> largestLag)
                .description(
                        "Largest distance from last stable offset to high watermark among"
                                + " partitions led here")
                .register(registry);
        this.lagOfPartitions =
                MultiGauge.builder("kq.log.stable.offset.lag.records")
                        .description(
                                "Distance from last stable offset to high watermark of a partition"
                                        + " led here; absent if 0")
                        .register(registry);
    }

    /** Samples the partitions. Call it before a reading. */
    void refresh(Census census) {
        List<Row> rows = new ArrayList<>();
        for (TopicPartitionImage partition : census.led().toList()) {
            long lag = sources.partitions().stableLag(partition.id());
            if (lag > 0) {
                rows.add(new Row(partition.topic().name(), partition.index(), lag));
            }
        }
        rows.sort(Comparator.comparingLong(Row::lag).reversed());
        largestLag = rows.isEmpty() ? 0 : rows.get(0).lag();
        lagOfPartitions.register(
                omitted.shown("stable_offset_lags", rows, rowsMax).stream()
                        .map(row -> MultiGauge.Row.of(row.tags(), row.lag()))
                        .toList(),
                true);
    }
}
