package io.kq.broker.admin;

import io.kq.broker.partition.core.share.ShareTotals;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareReport;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** All meters of the share partitions that this node leads. */
public final class ShareMetrics {

    /** Those with the largest backlog are kept. */
    private static final Comparator<ShareReport> ORDER =
            Comparator.comparingLong((ShareReport one) -> -one.backlog().archiving())
                    .thenComparingLong(one -> -one.backlog().backlog())
                    .thenComparing(ShareReport::groupId)
                    .thenComparing(one -> one.partition().toString());

    private final ScrapedMeters scraped;
    private final Supplier<List<ShareReport>> source;
    private final OmittedRows omitted;
    private final int labelsMax;
    private volatile List<ShareReport> rows = List.of();
    private volatile long failingCount;

    public static FeatureMeters of(Supplier<List<ShareReport>> source) {
        return target -> new ShareMetrics(target, source)::refresh;
    }

    private ShareMetrics(FeatureMeters.Target target, Supplier<List<ShareReport>> source) {
        this.scraped = target.scraped();
        this.source = source;
        this.omitted = target.omitted();
        this.labelsMax = target.labelsMax();
        gauge(
                "backlog",
                "Records that a share group has not finished, without the scheduled ones",
                ShareBacklog::backlog);
        scraped.gauges(
                "kq_share_oldest_record_age_seconds",
                "The age of the oldest record that a share group has not finished, by its"
                        + " timestamp or its delivery time",
                () -> rows,
                ShareMetrics::labels,
                row -> row.oldestAge().toSeconds());
        gauge("acquired", "Records that members of a share group hold", ShareBacklog::acquired);
        gauge("waiting", "Records that wait for the end of their backoff", ShareBacklog::waiting);
        gauge(
                "scheduled",
                "Records whose delivery time has not come",
                one -> one.deferred().scheduled());
        gauge(
                "blocked",
                "Records that wait for an earlier one with their key",
                one -> one.deferred().blocked());
        gauge(
                "archiving",
                "Records whose dead letters are not written yet",
                ShareBacklog::archiving);
        counter(
                "accepted",
                "Records that members of a share group have accepted",
                ShareTotals::accepted);
        counter("redelivered", "Deliveries after a record's first", ShareTotals::redelivered);
        counter(
                "dead_letter",
                "Records written to a share group's dead-letter topic",
                ShareTotals::deadLettered);
        counter(
                "archived",
                "Records that a share group without a dead-letter topic gave up on",
                ShareTotals::archived);
        counter(
                "deleted",
                "Offsets that were deleted before a share group had finished them",
                ShareTotals::deleted);
        scraped.gauge(
                "kq_share_dead_letter_failing_partitions",
                "Partitions for which a share group's dead letters cannot be written",
                () -> failingCount);
    }

    private void gauge(String name, String what, ToLongFunction<ShareBacklog> value) {
        scraped.gauges(
                "kq_share_" + name + "_records",
                what,
                () -> rows,
                ShareMetrics::labels,
                row -> value.applyAsLong(row.backlog()));
    }

    private void counter(String name, String what, ToLongFunction<ShareTotals> value) {
        scraped.counters(
                "kq_share_" + name + "_records_total",
                what,
                () -> rows,
                ShareMetrics::labels,
                row -> value.applyAsLong(row.counted()));
    }

    private static Labels labels(ShareReport row) {
        return Labels.of(
                "group",
                row.groupId(),
                "topic",
                row.partition().topic(),
                "partition",
                Integer.toString(row.partition().partition()));
    }

    private void refresh() {
        List<ShareReport> all = source.get();
        failingCount = all.stream().filter(one -> one.deadLetterProblem().isPresent()).count();
        TopRows<ShareReport> top = new TopRows<>(labelsMax, ORDER);
        all.forEach(top::add);
        rows = omitted.shown("share_partitions", top);
    }
}
