package io.kq.broker.admin;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.HoldStatus;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** What each holder keeps of the partitions that this node leads. */
public record HoldMetrics(Supplier<List<HoldStatus>> holds) implements FeatureMeters {

    private record Key(String topic, String kind, String holder) {}

    /** {@code offset}: the lowest among the topic's partitions. */
    private record Row(Key key, long bytes, long offset) {
        Row plus(Row other) {
            return new Row(key, bytes + other.bytes, Math.min(offset, other.offset));
        }

        Labels labels() {
            return Labels.of("topic", key.topic(), "kind", key.kind(), "holder", key.holder());
        }
    }

    @Override
    public Runnable register(Target target) {
        AtomicReference<List<Row>> rows = new AtomicReference<>(List.of());
        target.scraped()
                .gauges(
                        "kq_hold_bytes",
                        "Bytes that a holder keeps beyond retention or compaction, of a topic's"
                                + " partitions led here",
                        rows::get,
                        Row::labels,
                        Row::bytes);
        target.scraped()
                .gauges(
                        "kq_hold_offset",
                        "The lowest offset that it keeps in those partitions; -1 if the holder"
                                + " cannot be asked",
                        rows::get,
                        Row::labels,
                        Row::offset);
        return () -> rows.set(target.omitted().shown("holds", largestFirst(), target.labelsMax()));
    }

    private List<Row> largestFirst() {
        Map<Key, Row> rows = new HashMap<>();
        for (HoldStatus status : holds.get()) {
            Hold hold = status.hold();
            if (hold.offset() != Hold.NO_RECORD) {
                Key key = new Key(status.partition().topic(), hold.kind().code(), hold.name());
                rows.merge(key, new Row(key, status.bytes(), hold.offset()), Row::plus);
            }
        }
        return rows.values().stream()
                .sorted(Comparator.comparingLong(Row::bytes).reversed())
                .toList();
    }
}
