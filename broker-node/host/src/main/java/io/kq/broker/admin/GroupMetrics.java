package io.kq.broker.admin;

import io.kq.broker.request.group.GroupState;
import io.kq.metadata.Coordination;
import io.kq.metadata.Coordination.KeptShard;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.Group;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.TopicIdPartition;
import io.kq.runtime.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All meters of consumer groups.
 *
 * <p>Who knows how far a group is behind? Its coordinator knows its offsets, the leaders of its
 * partitions know their ends, and these are different nodes. But each voter has all offsets, since
 * they are agreed on by Raft: so each voter tells of the partitions that it leads, and nobody has
 * to be asked. Of partitions that nodes without a vote lead the group's coordinator tells, as these
 * have said some seconds ago. So the sum over all nodes is a group's lag.
 */
final class GroupMetrics {

    private final MetadataSource metadata;
    private final Supplier<Optional<Coordination>> coordination;
    private final HostedPartitions partitions;
    private final DistantPartitions others;
    private final Clock clock;
    private final BooleanSupplier outOfTouch;
    private final OmittedRows omitted;
    private final int lagRowsMax;
    private final MultiGauge lagRecords;
    private final MultiGauge lagSeconds;

    /** As of the last {@link #refresh}. */
    private volatile List<GroupPartition> positions = List.of();

    /**
     * Registers the meters.
     *
     * @param lagRowsMax pairs of a group and a topic with meters of their own at most, those with
     *     the largest lag
     */
    GroupMetrics(
            MeterRegistry registry,
            ScrapedMeters scraped,
            MeterSources sources,
            OmittedRows omitted,
            int lagRowsMax) {
        this.omitted = omitted;
        this.outOfTouch = sources.outOfTouch();
        this.metadata = sources.metadata();
        this.coordination = sources.coordination();
        this.partitions = sources.partitions();
        this.others = sources.others();
        this.clock = sources.clock();
        this.lagRowsMax = lagRowsMax;
        for (ConsumerGroup.State state : ConsumerGroup.State.values()) {
            Gauge.builder("kq.group.coordinated", () -> countIn(state))
                    .description("Groups that are coordinated here, by state")
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        Gauge.builder("kq.group.members", this::memberCount)
                .description("Members of the groups that are coordinated here")
                .register(registry);
        FunctionCounter.builder("kq.group.commits", this, GroupMetrics::commitCount)
                .description("Partition offsets committed for groups coordinated here")
                .register(registry);
        this.lagRecords =
                MultiGauge.builder("kq.group.lag.records")
                        .description(
                                "Consumer lag in a topic's partitions led here; the group's"
                                        + " coordinator adds partitions led by non-voters")
                        .register(registry);
        this.lagSeconds =
                MultiGauge.builder("kq.group.lag.seconds")
                        .description(
                                "Age of a group's oldest uncommitted record; absent if finding it"
                                        + " would need a disk read")
                        .register(registry);
        scraped.gauges(
                "kq_group_partition_lag_records",
                "A group's lag in a partition; reported by the same node as its share of"
                        + " kq_group_lag_records",
                this::positions,
                row -> row.labels("group"),
                GroupPartition::lag);
        scraped.gauges(
                "kq_group_partition_committed_offset",
                "A group's committed offset in such a partition",
                this::positions,
                row -> row.labels("group"),
                GroupPartition::committed);
    }

    /** The partitions of groups that this node reports, as of the last {@link #refresh}. */
    List<GroupPartition> positions() {
        return positions;
    }

    private List<KeptShard> shards() {
        return coordination.get().map(Coordination::shards).orElse(List.of());
    }

    private Stream<Group> coordinated() {
        return shards().stream()
                .filter(KeptShard::coordinated)
                .flatMap(shard -> shard.image().groups().values().stream())
                .map(GroupImage::group);
    }

    private long countIn(ConsumerGroup.State state) {
        return coordinated().filter(group -> GroupState.of(group).phase() == state).count();
    }

    private long memberCount() {
        return coordinated().mapToLong(Group::memberCount).sum();
    }

    private double commitCount() {
        return coordination.get().map(Coordination::commitCount).orElse(0L);
    }

    /** Has the meters of single groups tell how far they are now. Before a reading. */
    void refresh() {
        TopRows<GroupPartition> top = new TopRows<>(lagRowsMax, GroupPartition.LARGEST_LAG_FIRST);
        List<GroupLag> lags = lags(top);
        lags.sort(Comparator.comparingLong(GroupLag::records).reversed());
        List<GroupLag> shown = omitted.shown("group_topics", lags, lagRowsMax);
        List<GroupPartition> own = omitted.shown("group_partitions", top);
        positions = outOfTouch.getAsBoolean() ? List.of() : own;
        lagRecords.register(
                shown.stream().map(lag -> MultiGauge.Row.of(lag.tags(), lag.records())).toList(),
                true);
        long now = clock.epochMillis();
        List<MultiGauge.Row<Number>> ages = new ArrayList<>();
        for (GroupLag lag : shown) {
            lag.seconds(partitions, now)
                    .ifPresent(seconds -> ages.add(MultiGauge.Row.of(lag.tags(), seconds)));
        }
        lagSeconds.register(ages, true);
    }

    private List<GroupLag> lags(TopRows<GroupPartition> top) {
        Map<TopicIdPartition, OptionalLong> ends = new HashMap<>();
        List<GroupLag> lags = new ArrayList<>();
        for (KeptShard shard : shards()) {
            for (GroupImage group : shard.image().groups().values()) {
                lags.addAll(lags(group, shard.coordinated(), ends, top));
            }
        }
        return lags;
    }

    /**
     * By topic, those of which there is something to tell.
     *
     * @param ends of partitions that were looked for already
     * @param top receives each partition
     */
    private Collection<GroupLag> lags(
            GroupImage group,
            boolean coordinated,
            Map<TopicIdPartition, OptionalLong> ends,
            TopRows<GroupPartition> top) {
        MetadataImage image = metadata.image();
        String id = group.group().id();
        Map<String, GroupLag> byTopic = new HashMap<>();
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : group.offsets().entrySet()) {
            TopicIdPartition partition = one.getKey();
            TopicImage topic = image.topic(partition.topicId()).orElse(null);
            if (topic == null || !one.getValue().isPosition()) {
                continue;
            }
            long committed = one.getValue().offset();
            long offset = Math.max(committed, partitions.logStartOffset(partition));
            Supplier<GroupLag> its =
                    () -> byTopic.computeIfAbsent(topic.name(), n -> new GroupLag(id, n));
            OptionalLong end = ends.computeIfAbsent(partition, partitions::readableEnd);
            int leader = topic.partitions().get(partition.partition()).leader();
            OptionalLong lag = OptionalLong.empty();
            if (end.isPresent()) {
                its.get().add(partition, offset, end.getAsLong());
                lag = OptionalLong.of(Math.max(0, end.getAsLong() - offset));
            } else if (coordinated && image.voters().of(leader).isEmpty()) {
                lag = others.lag(leader, partition, offset);
                lag.ifPresent(records -> its.get().addElsewhere(records));
            }
            lag.ifPresent(records ->
                    top.add(
                            new GroupPartition(
                                    id, topic.name(), partition.partition(), committed, records)));
        }
        return byTopic.values();
    }
}
