package io.kq.broker.admin;

import io.kq.broker.census.Census;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataDelta;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * All meters of replication on one node: what it leads, how its followers keep up, how often
 * leaders and ISRs changed. Meters of the controller and of logs are not here.
 */
final class ReplicationMetrics {

    private final int nodeId;
    private final Lags lags;
    private final OmittedRows omitted;
    private final int lagRowsMax;
    private final Counter elections;
    private final Counter uncleanElections;
    private final Counter isrShrinks;
    private final Counter isrExpands;
    private final MultiGauge lagOfReplicas;
    private final AutoCloseable subscription;

    /** As of the last {@link #refresh}. */
    private volatile Counts counts = new Counts(0, 0, 0, 0, 0, 0);

    private record Counts(
            long hosted,
            long led,
            long underReplicated,
            long underMinIsr,
            long offline,
            long largestLag) {}

    /** How far the followers of a partition that is led here are behind, by node id. */
    @FunctionalInterface
    interface Lags {
        /** Empty: it is not led here. */
        Optional<Map<Integer, Long>> of(TopicIdPartition partition);
    }

    private record Row(TopicPartition partition, int replica, long lag) {}

    /**
     * Registers the meters and begins to count.
     *
     * @param lagRowsMax replicas with a meter of their own at most, those with the largest lag
     */
    ReplicationMetrics(
            MeterRegistry registry,
            int nodeId,
            MetadataSource metadata,
            Lags lags,
            OmittedRows omitted,
            int lagRowsMax) {
        this.omitted = omitted;
        this.nodeId = nodeId;
        this.lags = lags;
        this.lagRowsMax = lagRowsMax;
        this.elections =
                counter(
                        registry,
                        "kq.replication.elections",
                        "Leader elections that this node won");
        this.uncleanElections =
                counter(
                        registry,
                        "kq.replication.unclean.elections",
                        "Unclean leader elections that this node won; committed records may be"
                                + " lost");
        this.isrShrinks =
                counter(
                        registry,
                        "kq.replication.isr.shrinks",
                        "Replicas that left the ISR of a partition led here");
        this.isrExpands =
                counter(
                        registry,
                        "kq.replication.isr.expands",
                        "Replicas that joined the ISR of a partition led here");
        gauge(registry, "partitions", "Partitions with a replica here", Counts::hosted);
        gauge(registry, "leaders", "Partitions led here", Counts::led);
        gauge(
                registry,
                "under.replicated.partitions",
                "Partitions led here with fewer in-sync replicas than replicas",
                Counts::underReplicated);
        gauge(
                registry,
                "under.min.isr.partitions",
                "Partitions led here that are below min.insync.replicas and reject writes",
                Counts::underMinIsr);
        gauge(
                registry,
                "offline.partitions",
                "Partitions of the cluster without a leader, as this node knows",
                Counts::offline);
        gauge(
                registry,
                "lag.max.records",
                "Largest follower lag among partitions led here",
                Counts::largestLag);
        this.lagOfReplicas =
                MultiGauge.builder("kq.replication.lag.records")
                        .description("Follower lag of a partition led here")
                        .register(registry);
        this.subscription = metadata.subscribe(this::count);
    }

    private static Counter counter(MeterRegistry registry, String name, String what) {
        return Counter.builder(name).description(what).register(registry);
    }

    private void gauge(
            MeterRegistry registry, String name, String what, ToLongFunction<Counts> value) {
        Gauge.builder("kq.replication." + name, () -> value.applyAsLong(counts))
                .description(what)
                .register(registry);
    }

    private void count(MetadataDelta delta) {
        LeadershipChanges changes = LeadershipChanges.of(delta, nodeId);
        elections.increment(changes.elections());
        uncleanElections.increment(changes.uncleanElections());
        isrShrinks.increment(changes.isrShrinks());
        isrExpands.increment(changes.isrExpands());
    }

    /** Samples the partitions. Call it before a reading. */
    void refresh(Census census) {
        List<TopicPartitionImage> led = census.led().toList();
        List<Row> rows = rows(led);
        rows.sort(Comparator.comparingLong(Row::lag).reversed());
        counts =
                new Counts(
                        census.hosted().count(),
                        led.size(),
                        led.stream().filter(one -> one.state().isUnderReplicated()).count(),
                        led.stream().filter(ReplicationMetrics::isUnderMinIsr).count(),
                        census.degraded().filter(one -> !one.state().hasLeader()).count(),
                        rows.isEmpty() ? 0 : rows.get(0).lag());
        lagOfReplicas.register(
                omitted.shown("replica_lags", rows, lagRowsMax).stream()
                        .map(row -> MultiGauge.Row.of(tags(row), row.lag()))
                        .toList(),
                true);
    }

    private static Tags tags(Row row) {
        return Tags.of(
                "topic",
                row.partition().topic(),
                "partition",
                Integer.toString(row.partition().partition()),
                "replica",
                Integer.toString(row.replica()));
    }

    private static boolean isUnderMinIsr(TopicPartitionImage partition) {
        return partition.state().isr().size() < partition.topic().minIsr(partition.state());
    }

    private List<Row> rows(List<TopicPartitionImage> led) {
        List<Row> rows = new ArrayList<>();
        for (TopicPartitionImage partition : led) {
            lags.of(partition.id())
                    .orElse(Map.of())
                    .forEach((replica, lag) -> rows.add(new Row(partition.name(), replica, lag)));
        }
        return rows;
    }

    /** To be closed when no more is to be counted. */
    AutoCloseable subscription() {
        return subscription;
    }
}
