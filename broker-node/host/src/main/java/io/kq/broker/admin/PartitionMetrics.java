package io.kq.broker.admin;

import io.kq.broker.census.Census;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.metadata.image.PartitionImage;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The offsets and the ISR of each partition. One node reports a partition, so that scraping all of
 * them counts nothing twice: its leader, or the active controller while it has none. A leader that
 * is cut off from the controller reports nothing, because it cannot learn of its successor.
 */
final class PartitionMetrics {

    private static final Comparator<TopicPartitionImage> UNHEALTHY_FIRST =
            Comparator.comparing((TopicPartitionImage one) -> one.state().hasLeader())
                    .thenComparing(one -> !one.state().isUnderReplicated())
                    .thenComparing(one -> one.topic().name())
                    .thenComparingInt(TopicPartitionImage::index);

    private final MeterSources sources;
    private final ScrapedMeters scraped;
    private final OmittedRows omitted;
    private final int rowsMax;

    /** As of the last {@link #refresh}. */
    private volatile List<Row> rows = List.of();

    /**
     * One partition.
     *
     * @param highWatermark -1 while the partition has no leader, or a new one does not know it
     */
    record Row(TopicPartitionImage partition, long startOffset, long highWatermark) {

        PartitionImage state() {
            return partition.state();
        }

        int minIsr() {
            return partition.topic().minIsr(state());
        }

        /**
         * A partition without a leader keeps its last member in the image, but has none in sync.
         */
        int inSync() {
            return state().hasLeader() ? state().isr().size() : 0;
        }

        private Labels labels() {
            return Labels.of(
                    "topic",
                    partition.topic().name(),
                    "partition",
                    Integer.toString(partition.index()));
        }
    }

    PartitionMetrics(
            ScrapedMeters scraped, MeterSources sources, OmittedRows omitted, int rowsMax) {
        this.sources = sources;
        this.scraped = scraped;
        this.omitted = omitted;
        this.rowsMax = rowsMax;
        registerOffset(
                "kq_partition_start_offset",
                "Log start offset of a partition led here",
                Row::startOffset);
        registerOffset(
                "kq_partition_high_watermark",
                "High watermark of a partition led here",
                Row::highWatermark);
        register(
                "kq_partition_replicas",
                "Replicas of a partition led here; the active controller adds partitions without a"
                        + " leader",
                row -> row.state().replicas().size());
        register(
                "kq_partition_in_sync_replicas",
                "In-sync replicas of such a partition; 0 without a leader",
                Row::inSync);
        register(
                "kq_partition_min_in_sync_replicas",
                "The min.insync.replicas in effect for such a partition",
                Row::minIsr);
    }

    /** Adds a gauge for each partition. */
    void register(String name, String what, ToLongFunction<Row> value) {
        scraped.gauges(name, what, () -> rows, Row::labels, value);
    }

    /** Adds a gauge for each partition whose offsets are known. */
    void registerOffset(String name, String what, ToLongFunction<Row> value) {
        scraped.gauges(
                name,
                what,
                () -> rows.stream().filter(row -> row.highWatermark() >= 0).toList(),
                Row::labels,
                value);
    }

    /** The partitions that this node reports, whatever the limit. */
    Stream<TopicPartitionImage> reported(Census census) {
        Stream<TopicPartitionImage> led =
                sources.outOfTouch().getAsBoolean() ? Stream.empty() : census.led();
        return sources.isController()
                ? Stream.concat(led, census.degraded().filter(one -> !one.state().hasLeader()))
                : led;
    }

    /** Samples the partitions. Call it before a reading. */
    void refresh(Census census) {
        TopRows<TopicPartitionImage> top = new TopRows<>(rowsMax, UNHEALTHY_FIRST);
        reported(census).forEach(top::add);
        HostedPartitions hosted = sources.partitions();
        rows =
                omitted.shown("partitions", top).stream()
                        .map(one ->
                                new Row(
                                        one,
                                        hosted.logStartOffset(one.id()),
                                        hosted.highWatermark(one.id()).orElse(-1)))
                        .toList();
    }
}
