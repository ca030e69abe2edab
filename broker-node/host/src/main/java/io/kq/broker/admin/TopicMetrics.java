package io.kq.broker.admin;

import io.kq.broker.request.LogTraffic;
import io.kq.broker.request.LogTraffic.RecordCounts;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** The traffic of each topic on this node. The sum over all nodes is the topic's. */
final class TopicMetrics {

    private static final Comparator<Row> BUSIEST_FIRST =
            Comparator.comparingLong(Row::bytes).reversed().thenComparing(Row::topic);

    private final MeterSources sources;
    private final ScrapedMeters scraped;
    private final OmittedRows omitted;
    private final int rowsMax;

    /** As of the last {@link #refresh}. */
    private volatile List<Row> rows = List.of();

    private record Row(String topic, RecordCounts counts, long bytes) {}

    TopicMetrics(ScrapedMeters scraped, MeterSources sources, OmittedRows omitted, int rowsMax) {
        this.sources = sources;
        this.scraped = scraped;
        this.omitted = omitted;
        this.rowsMax = rowsMax;
        register(
                "kq_topic_produce_records_total",
                "Records appended to a topic's partitions led here",
                RecordCounts::producedRecords);
        register(
                "kq_topic_produce_bytes_total",
                "Bytes appended to a topic's partitions led here, as producers compressed them",
                RecordCounts::producedBytes);
        register(
                "kq_topic_fetch_records_total",
                "Records of a topic sent to consumers from this node",
                RecordCounts::fetchedRecords);
        register(
                "kq_topic_fetch_bytes_total",
                "Bytes of a topic sent to consumers from this node",
                RecordCounts::fetchedBytes);
    }

    /** Adds a counter for each topic. */
    void register(String name, String what, ToLongFunction<RecordCounts> value) {
        scraped.counters(
                name,
                what,
                () -> rows,
                row -> Labels.of("topic", row.topic()),
                row -> value.applyAsLong(row.counts()));
    }

    /** Selects the topics. Call it before a reading. */
    void refresh() {
        LogTraffic traffic = sources.traffic();
        traffic.forgetTopicsBut(sources.metadata().image().topics().keySet());
        TopRows<Row> top = new TopRows<>(rowsMax, BUSIEST_FIRST);
        traffic.topics()
                .forEach((topic, counts) ->
                        top.add(
                                new Row(
                                        topic,
                                        counts,
                                        counts.producedBytes() + counts.fetchedBytes())));
        rows = omitted.shown("topic_traffic", top);
    }
}
