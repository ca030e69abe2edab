package io.kq.mirror.fetch;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.Source;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.source.SourceCluster.Route;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceFile;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Worker;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns the partitions of one mirror that this node leads to a fetcher for each of the source's
 * leaders.
 */
public final class LinkFetcher implements Worker.Loop {

    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration METADATA_INTERVAL = Duration.ofSeconds(1);

    private final LocalBroker localBroker;
    private final MirrorLink link;
    private final Copies copies;
    private final Source source;
    private final BacklogRate rate;
    private final SchemaWatch schemas;
    private final Map<Broker, Running> fetchers = new HashMap<>();
    private Set<PartitionCopy> routed = Set.of();
    private long routedNanos;

    private record Running(BrokerFetcher fetcher, Worker worker, SourceFile file) {}

    public LinkFetcher(
            LocalBroker localBroker,
            MirrorLink link,
            Copies copies,
            SchemaWatch.Cluster cluster,
            Cancellation cancellation) {
        this.localBroker = localBroker;
        this.link = link;
        this.copies = copies;
        this.source = new Source(localBroker.sourceDirectory(), link.name(), cancellation);
        this.rate =
                new BacklogRate(link.selection().bytesPerSecond(), localBroker.clock().nanoTime());
        this.schemas = new SchemaWatch(cluster, localBroker.clock(), link.name());
    }

    @Override
    public Duration step() {
        MetadataImage image = localBroker.image();
        Map<PartitionCopy, TopicImage> led = new LinkedHashMap<>();
        image.topicsOf(link.name())
                .forEach(topic -> copies.of(topic, image).forEach(copy -> led.put(copy, topic)));
        long now = localBroker.clock().nanoTime();
        if (led.isEmpty()) {
            end();
        } else if (!led.keySet().equals(routed)
                || now - routedNanos > METADATA_INTERVAL.toNanos()) {
            routed = led.keySet();
            routedNanos = now;
            try {
                route(led);
            } catch (SourceException e) {
                end();
                led.keySet()
                        .forEach(copy ->
                                copy.retry("Node " + localBroker.nodeId() + ": " + e.getMessage()));
            }
        }
        if (!fetchers.isEmpty()) {
            schemas.refresh(
                    led.keySet().stream().flatMapToInt(copy -> copy.awaitedSchemaId().stream()));
        }
        return TICK;
    }

    /** An older controller does not tell how current the schemas are. */
    private boolean requiresSchemas(SourceFile file) {
        return file.find(RemoteCluster.REGISTRY_URL).isPresent()
                && !link.selection().skipped().contains(Part.SCHEMAS)
                && localBroker.image().cluster().supports(Capability.MIRROR_SAFEGUARDS);
    }

    private void route(Map<PartitionCopy, TopicImage> led) {
        SourceFile file = source.reload();
        schemas.setRequired(requiresSchemas(file));
        SourceCluster cluster =
                source.connection()
                        .cluster(led.values().stream().map(TopicImage::name).distinct().toList())
                        .requireSourceOf(link);
        Map<Broker, Map<PartitionCopy, Route>> wanted = new HashMap<>();
        led.forEach((copy, topic) ->
                routeOf(copy, topic, cluster)
                        .ifPresent(route ->
                                wanted.computeIfAbsent(
                                                route.leader(), leader -> new LinkedHashMap<>())
                                        .put(copy, route)));
        Map.copyOf(fetchers)
                .forEach((broker, running) -> {
                    if (!wanted.containsKey(broker) || !running.file().equals(file)) {
                        running.worker().close();
                        fetchers.remove(broker);
                    }
                });
        wanted.forEach((broker, routes) ->
                fetchers.computeIfAbsent(broker, absent -> start(broker, routes, file))
                        .fetcher()
                        .assign(routes));
    }

    private Running start(Broker broker, Map<PartitionCopy, Route> routes, SourceFile file) {
        Cancellation own = new Cancellation();
        BrokerFetcher fetcher =
                new BrokerFetcher(
                        localBroker,
                        new Source(localBroker.sourceDirectory(), link.name(), own),
                        rate,
                        schemas,
                        routes);
        return new Running(
                fetcher, Worker.start(link.name() + "-fetch-" + broker.id(), own, fetcher), file);
    }

    private Optional<Route> routeOf(PartitionCopy copy, TopicImage topic, SourceCluster cluster) {
        TopicPartition partition = copy.leader().partition();
        SourceCluster.Topic original = cluster.topics().get(topic.name());
        String error = cluster.errors().get(topic.name());
        if (error != null) {
            copy.onError(error);
        } else if (original == null || partition.partition() >= original.partitionCount()) {
            copy.onWithheld("The source no longer has the partition.");
        } else if (original.replaces(topic.mirror().orElseThrow())) {
            copy.stop("The topic was recreated on the source.");
        } else {
            if (cluster.route(partition).isEmpty()) {
                copy.retry("The partition has no leader on the source.");
            }
            copy.setConfirmed(!cluster.unconfirmed().contains(partition));
            return cluster.route(partition);
        }
        return Optional.empty();
    }

    @Override
    public void end() {
        fetchers.values().forEach(running -> running.worker().cancel());
        fetchers.values().forEach(running -> running.worker().close());
        fetchers.clear();
        source.close();
    }
}
