package io.kq.broker.admin;

import io.kq.broker.admin.PartitionMetrics.Row;
import io.kq.broker.census.Census;
import io.kq.broker.census.TopicPartitionImage;
import io.kq.metadata.Coordination;
import io.kq.metadata.Coordination.KeptShard;
import io.kq.metadata.group.Group;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.TopicIdPartition;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The metrics of kafka_exporter, under its names and labels. Each series comes from one node, so
 * all nodes together serve what one exporter would (ADR 99).
 */
final class KafkaExporterMetrics {

    private static final String GROUP = "consumergroup";

    private final MeterSources sources;
    private final PartitionMetrics partitions;
    private final OmittedRows omitted;
    private final int rowsMax;

    // As of the last refresh.
    private volatile List<TopicImage> topics = List.of();
    private volatile List<Group> groups = List.of();
    private volatile List<Sum> sums = List.of();

    /** A group's committed offsets and lag in all partitions of a topic. */
    private record Sum(String group, String topic, long committed, long lag) {

        Sum plus(Sum other) {
            return new Sum(group, topic, committed + other.committed, lag + other.lag);
        }

        Labels labels() {
            return Labels.of(GROUP, group, "topic", topic);
        }
    }

    KafkaExporterMetrics(
            ScrapedMeters scraped,
            MeterSources sources,
            PartitionMetrics partitions,
            GroupMetrics positions,
            OmittedRows omitted,
            int rowsMax) {
        this.sources = sources;
        this.partitions = partitions;
        this.omitted = omitted;
        this.rowsMax = rowsMax;
        registerPartitions();
        scraped.gauges(
                "kafka_brokers",
                "Live brokers, without controller-only nodes",
                () -> sources.isController() ? List.of(brokers()) : List.of(),
                all -> Labels.EMPTY,
                List::size);
        scraped.gauges(
                "kafka_broker_info",
                "Always 1; labels give a live broker's id and address",
                () -> sources.isController() ? brokers() : List.of(),
                KafkaExporterMetrics::labels,
                broker -> 1);
        scraped.gauges(
                "kafka_topic_partitions",
                "Partitions of a topic",
                () -> topics,
                topic -> Labels.of("topic", topic.name()),
                topic -> topic.partitions().size());
        scraped.gauges(
                "kafka_consumergroup_members",
                "Members of a group",
                () -> groups,
                group -> Labels.of(GROUP, group.id()),
                Group::memberCount);
        scraped.gauges(
                "kafka_consumergroup_current_offset",
                "A group's committed offset in a partition",
                positions::positions,
                row -> row.labels(GROUP),
                GroupPartition::committed);
        scraped.gauges(
                "kafka_consumergroup_lag",
                "A group's lag in a partition",
                positions::positions,
                row -> row.labels(GROUP),
                GroupPartition::lag);
        scraped.gauges(
                "kafka_consumergroup_current_offset_sum",
                "Sum of a group's committed offsets in a topic",
                () -> sums,
                Sum::labels,
                Sum::committed);
        scraped.gauges(
                "kafka_consumergroup_lag_sum",
                "A group's lag in a topic, by log ends that may be some seconds old",
                () -> sums,
                Sum::labels,
                Sum::lag);
    }

    private void registerPartitions() {
        String prefix = "kafka_topic_partition_";
        partitions.registerOffset(prefix + "current_offset", "High watermark", Row::highWatermark);
        partitions.registerOffset(prefix + "oldest_offset", "Log start offset", Row::startOffset);
        partitions.register(
                prefix + "leader", "The leader's id; -1: none", row -> row.state().leader());
        partitions.register(
                prefix + "replicas",
                "Replicas of a partition",
                row -> row.state().replicas().size());
        partitions.register(prefix + "in_sync_replica", "In-sync replicas", Row::inSync);
        partitions.register(
                prefix + "leader_is_preferred",
                "1 if the preferred leader leads, else 0",
                row -> row.state().leader() == row.state().preferredLeader() ? 1 : 0);
        partitions.register(
                prefix + "under_replicated_partition",
                "1 if a replica is out of sync, else 0",
                row -> row.inSync() < row.state().replicas().size() ? 1 : 0);
    }

    private List<BrokerImage> brokers() {
        return sources.metadata().image().replicaHosts().stream()
                .filter(broker -> !broker.fenced())
                .toList();
    }

    private static Labels labels(BrokerImage broker) {
        String address =
                broker.endpoint(BrokerImage.CLIENT_LISTENER)
                        .map(client -> client.host() + ":" + client.port())
                        .orElse("");
        return Labels.of("id", Integer.toString(broker.id()), "address", address);
    }

    /** A topic goes with its first partition, and a group with its coordinator. */
    void refresh(Census census) {
        TopRows<TopicImage> ownTopics =
                new TopRows<>(rowsMax, Comparator.comparing(TopicImage::name));
        partitions
                .reported(census)
                .filter(one -> one.index() == 0)
                .map(TopicPartitionImage::topic)
                .forEach(ownTopics::add);
        TopRows<Group> ownGroups =
                new TopRows<>(
                        rowsMax,
                        Comparator.comparingInt(Group::memberCount)
                                .reversed()
                                .thenComparing(Group::id));
        TopRows<Sum> ownSums =
                new TopRows<>(
                        rowsMax,
                        Comparator.comparingLong(Sum::lag)
                                .reversed()
                                .thenComparing(Sum::group)
                                .thenComparing(Sum::topic));
        for (KeptShard shard :
                sources.coordination().get().map(Coordination::shards).orElse(List.of())) {
            if (shard.coordinated()) {
                for (GroupImage group : shard.image().groups().values()) {
                    ownGroups.add(group.group());
                    sums(group, census.image()).forEach(ownSums::add);
                }
            }
        }
        topics = omitted.shown("kafka_topics", ownTopics);
        groups = omitted.shown("kafka_groups", ownGroups);
        sums = omitted.shown("kafka_group_topics", ownSums);
    }

    /** A partition whose end is not known adds no lag, as in kafka_exporter. */
    private Collection<Sum> sums(GroupImage group, MetadataImage image) {
        Map<String, Sum> byTopic = new HashMap<>();
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : group.offsets().entrySet()) {
            TopicIdPartition id = one.getKey();
            TopicImage topic = image.topic(id.topicId()).orElse(null);
            if (topic == null
                    || id.partition() >= topic.partitions().size()
                    || !one.getValue().isPosition()) {
                continue;
            }
            long committed = one.getValue().offset();
            long lag = lag(id, topic.partitions().get(id.partition()).leader(), committed);
            byTopic.merge(
                    topic.name(),
                    new Sum(group.group().id(), topic.name(), Math.max(0, committed), lag),
                    Sum::plus);
        }
        return byTopic.values();
    }

    private long lag(TopicIdPartition id, int leader, long committed) {
        OptionalLong end = sources.partitions().readableEnd(id);
        if (end.isEmpty()) {
            return sources.others().lag(leader, id, committed).orElse(0);
        }
        long offset = committed < 0 ? sources.partitions().logStartOffset(id) : committed;
        return Math.max(0, end.getAsLong() - offset);
    }
}
