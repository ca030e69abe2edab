package io.kq.broker.admin;

import io.kq.broker.request.LogTraffic.RecordCounts;
import io.kq.log.disk.DiskHealth;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;

/** The JMX metrics that Kafka's usual alerts read, named as Strimzi's exporter rules name them. */
final class KafkaBrokerMetrics {

    private static final String REPLICAS = "kafka_server_replicamanager_";
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";
    private static final String TOPICS = "kafka_server_brokertopicmetrics_";

    /** Kafka's names of kq's gauges. */
    private static final Map<String, String> GAUGES =
            Map.of(
                    REPLICAS + "partitioncount", "kq.replication.partitions",
                    REPLICAS + "leadercount", "kq.replication.leaders",
                    REPLICAS + "underreplicatedpartitions",
                            "kq.replication.under.replicated.partitions",
                    REPLICAS + "underminisrpartitioncount",
                            "kq.replication.under.min.isr.partitions",
                    CONTROLLER + "activecontrollercount", "kq.controller.active");

    private static final Map<String, String> COUNTERS =
            Map.of(
                    REPLICAS + "isrshrinks_total",
                    "kq.replication.isr.shrinks",
                    REPLICAS + "isrexpands_total",
                    "kq.replication.isr.expands",
                    "kafka_controller_controllerstats_uncleanleaderelections_total",
                    "kq.replication.unclean.elections");

    private KafkaBrokerMetrics() {}

    /** Call it after kq's own meters are in {@code registry}. */
    static void register(
            MeterRegistry registry,
            ScrapedMeters scraped,
            MeterSources sources,
            TopicMetrics topics,
            PartitionMetrics partitions) {
        GAUGES.forEach((name, own) -> {
            Gauge gauge = registry.get(own).gauge();
            scraped.gauge(
                    name,
                    String.valueOf(gauge.getId().getDescription()),
                    () -> (long) gauge.value());
        });
        COUNTERS.forEach((name, own) -> {
            Counter counter = registry.get(own).counter();
            scraped.counter(
                    name,
                    String.valueOf(counter.getId().getDescription()),
                    () -> (long) counter.count());
        });
        // Alerts sum it over the nodes, each of which knows all offline partitions.
        Gauge offline = registry.get("kq.replication.offline.partitions").gauge();
        scraped.gauge(
                CONTROLLER + "offlinepartitionscount",
                "Partitions without a leader; 0 except on the active controller",
                () -> sources.isController() ? (long) offline.value() : 0);
        scraped.gauge(
                "kafka_log_logmanager_offlinelogdirectorycount",
                "Data directories that are offline",
                () ->
                        sources.directories().get().stream()
                                .filter(one -> one.health() == DiskHealth.OFFLINE)
                                .count());
        topics.register(
                TOPICS + "messagesin_total", "Records appended", RecordCounts::producedRecords);
        topics.register(TOPICS + "bytesin_total", "Bytes appended", RecordCounts::producedBytes);
        topics.register(
                TOPICS + "bytesout_total", "Bytes sent to consumers", RecordCounts::fetchedBytes);
        partitions.register(
                "kafka_cluster_partition_atminisr",
                "1 if the ISR has exactly min.insync.replicas members, else 0",
                row -> row.inSync() == row.minIsr() ? 1 : 0);
        partitions.register(
                "kafka_cluster_partition_underminisr",
                "1 if the ISR is below min.insync.replicas, else 0",
                row -> row.inSync() < row.minIsr() ? 1 : 0);
    }
}
