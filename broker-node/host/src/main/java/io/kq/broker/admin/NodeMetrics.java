package io.kq.broker.admin;

import io.kq.broker.census.Census;
import io.kq.broker.census.PartitionCensus;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Optional;

/** All meters of a node, and their text form. Any thread. */
public final class NodeMetrics {

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics garbage = new JvmGcMetrics();
    private final PartitionCensus census;
    private final RequestMetrics requests;
    private final LogMetrics logs;
    private final ReplicationMetrics replication;
    private final TopicMetrics topics;
    private final PartitionMetrics offsets;
    private final Optional<KafkaExporterMetrics> kafka;
    private final GroupMetrics groups;
    private final QuorumMetrics quorum;
    private final HealthMetrics health;
    private final StoreMetrics stores;
    private final List<Runnable> featureRefreshes;

    /** With kq's own names only. */
    public NodeMetrics(MeterSources sources, int labelsMax) {
        this(sources, labelsMax, false);
    }

    /**
     * Begins to count.
     *
     * @param labelsMax meters of single partitions, topics or groups at most, of each kind
     * @param kafkaNames whether to add the names that dashboards for Kafka use
     */
    public NodeMetrics(MeterSources sources, int labelsMax, boolean kafkaNames) {
        census = sources.census();
        ScrapedMeters scraped = new ScrapedMeters(registry.getPrometheusRegistry());
        ProcessMetrics.register(registry, garbage, sources.nodeId(), sources.version());
        requests = new RequestMetrics(registry, scraped, sources.calls());
        ConnectionMetrics.register(registry, scraped, sources.connections());
        sources.certificate()
                .ifPresent(now -> ConnectionMetrics.register(registry, now, sources.clock()));
        TrafficMetrics.register(scraped, sources.traffic());
        AccessMetrics.register(registry, scraped, sources.refusals());
        OmittedRows omitted = new OmittedRows(scraped);
        topics = new TopicMetrics(scraped, sources, omitted, labelsMax);
        offsets = new PartitionMetrics(scraped, sources, omitted, labelsMax);
        logs = new LogMetrics(registry, scraped, sources, omitted, labelsMax);
        replication =
                new ReplicationMetrics(
                        registry,
                        sources.nodeId(),
                        sources.metadata(),
                        sources.partitions()::lags,
                        omitted,
                        labelsMax);
        health = new HealthMetrics(registry, sources.health());
        stores = new StoreMetrics(registry, sources.stores());
        FeatureMeters.Target target =
                new FeatureMeters.Target(registry, scraped, omitted, labelsMax);
        featureRefreshes = sources.features().stream().map(one -> one.register(target)).toList();
        groups = new GroupMetrics(registry, scraped, sources, omitted, labelsMax);
        new TransactionMetrics(sources).register(registry);
        BalancerMetrics.register(registry, sources.metadata());
        quorum =
                new QuorumMetrics(
                        registry,
                        sources.nodeId(),
                        sources.metadata(),
                        sources.voter(),
                        sources.metadataSyncSeconds());
        if (kafkaNames) {
            KafkaBrokerMetrics.register(registry, scraped, sources, topics, offsets);
            kafka =
                    Optional.of(
                            new KafkaExporterMetrics(
                                    scraped, sources, offsets, groups, omitted, labelsMax));
        } else {
            kafka = Optional.empty();
        }
    }

    /**
     * All of them now, in the form that Prometheus reads. One at a time: rows are made anew for
     * each who asks.
     */
    synchronized String text() {
        requests.refresh();
        Census partitions = census.take();
        logs.refresh(partitions);
        replication.refresh(partitions);
        topics.refresh();
        offsets.refresh(partitions);
        kafka.ifPresent(names -> names.refresh(partitions));
        groups.refresh();
        health.refresh();
        stores.refresh();
        featureRefreshes.forEach(Runnable::run);
        return registry.scrape();
    }

    /** To be closed when no more is to be counted. */
    public List<AutoCloseable> subscriptions() {
        return List.of(replication.subscription(), quorum.subscription(), garbage);
    }
}
