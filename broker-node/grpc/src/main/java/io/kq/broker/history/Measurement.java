package io.kq.broker.history;

import io.kq.broker.history.LineName.Measure;
import io.kq.broker.history.NodeTraffic.Extent;
import io.kq.metadata.shard.CommittedOffset;
import io.kq.metadata.shard.GroupImage;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes numbers of readings. Where there are too many topics and groups to remember all of them,
 * the busiest and those that are farthest behind get lines. One thread; time is passed in.
 */
final class Measurement {

    /** Lines that topics have at most, and groups, and single partitions of groups. */
    static final int TOPIC_LINES_MAX = 250;

    static final int GROUP_LINES_MAX = 250;
    static final int PARTITION_LINES_MAX = 500;

    private final TrafficRates traffic = new TrafficRates();
    private final TopicRates topics = new TopicRates();

    /** What the last reading with partitions said about topics and groups. */
    private Values details = new Values(List.of(), List.of(), List.of(), List.of());

    /** One number. */
    record Value(LineName name, float value) {}

    /**
     * What one reading comes to.
     *
     * @param lines to be remembered
     * @param topics rate and size of each
     * @param groups lag of each
     * @param groupTopics lag of each group in each of its topics
     */
    record Values(
            List<Value> lines, List<Value> topics, List<Value> groups, List<Value> groupTopics) {}

    /** What a group has not committed: all in all, and where it is known. */
    private record Behind(GroupImage group, long records) {
        String name() {
            return group.group().id();
        }
    }

    Values next(Reading reading) {
        details = details(reading);
        return nextTotals(reading);
    }

    /** The cluster's traffic now, with the last known values of topics and groups. */
    Values nextTotals(Reading reading) {
        List<Value> lines = new ArrayList<>();
        traffic.next(reading.nanos(), reading.up(), reading.answers())
                .forEach(
                        (measure, rate) -> lines.add(new Value(LineName.ofCluster(measure), rate)));
        lines.addAll(details.lines());
        return new Values(lines, details.topics(), details.groups(), details.groupTopics());
    }

    private Values details(Reading reading) {
        Map<TopicIdPartition, Extent> partitions = new HashMap<>();
        reading.answers().values().forEach(node -> partitions.putAll(node.partitions()));
        List<Value> lines = new ArrayList<>();
        List<Value> topicsNow = topics(reading, partitions, lines);
        List<Behind> groups =
                reading.groups().stream()
                        .map(group -> new Behind(group, lag(group, partitions)))
                        .sorted(Comparator.comparingLong(Behind::records).reversed())
                        .toList();
        long lag = groups.stream().mapToLong(Behind::records).sum();
        lines.add(new Value(LineName.ofCluster(Measure.LAG), lag));
        List<Value> groupsNow =
                groups.stream()
                        .map(one -> new Value(LineName.ofGroup(one.name()), one.records()))
                        .toList();
        lines.addAll(groupsNow.subList(0, Math.min(groupsNow.size(), GROUP_LINES_MAX)));
        groups.stream()
                .limit(GROUP_LINES_MAX)
                .flatMap(one -> ofPartitions(one.group(), partitions, reading).stream())
                .limit(PARTITION_LINES_MAX)
                .forEach(lines::add);
        return new Values(lines, topicsNow, groupsNow, byTopic(reading, partitions));
    }

    private static List<Value> byTopic(Reading reading, Map<TopicIdPartition, Extent> partitions) {
        List<Value> values = new ArrayList<>();
        for (GroupImage group : reading.groups()) {
            Map<String, Float> lags = new HashMap<>();
            ofPartitions(group, partitions, reading)
                    .forEach(one -> lags.merge(one.name().topic(), one.value(), Float::sum));
            String id = group.group().id();
            lags.forEach(
                    (topic, lag) -> values.add(new Value(LineName.ofGroup(id, topic, -1), lag)));
        }
        return values;
    }

    private List<Value> topics(
            Reading reading, Map<TopicIdPartition, Extent> partitions, List<Value> lines) {
        List<Value> rates = new ArrayList<>();
        List<Value> sizes = new ArrayList<>();
        topics.next(reading.nanos(), partitions)
                .forEach((id, now) -> {
                    String topic = reading.topicNames().get(id);
                    if (topic != null) {
                        rates.add(
                                new Value(
                                        LineName.ofTopic(Measure.RECORDS_IN, topic),
                                        now.recordsPerSecond()));
                        sizes.add(
                                new Value(LineName.ofTopic(Measure.SIZE, topic), now.sizeBytes()));
                    }
                });
        rates.stream()
                .sorted(Comparator.comparingDouble(Measurement::busy).reversed())
                .limit(TOPIC_LINES_MAX)
                .forEach(lines::add);
        rates.addAll(sizes);
        return rates;
    }

    private static double busy(Value rate) {
        return Float.isNaN(rate.value()) ? 0 : rate.value();
    }

    /** Partitions without a leader that may tell their end are not counted. */
    private static long lag(GroupImage group, Map<TopicIdPartition, Extent> partitions) {
        long lag = 0;
        for (Map.Entry<TopicIdPartition, CommittedOffset> one : group.offsets().entrySet()) {
            Extent extent = partitions.get(one.getKey());
            lag +=
                    extent == null || !one.getValue().isPosition()
                            ? 0
                            : extent.lagOf(one.getValue().offset());
        }
        return lag;
    }

    private static List<Value> ofPartitions(
            GroupImage group, Map<TopicIdPartition, Extent> partitions, Reading reading) {
        List<Value> values = new ArrayList<>();
        group.offsets()
                .forEach((partition, committed) -> {
                    String topic = reading.topicNames().get(partition.topicId());
                    Extent extent = partitions.get(partition);
                    if (topic != null && extent != null && committed.isPosition()) {
                        values.add(
                                new Value(
                                        LineName.ofGroup(
                                                group.group().id(), topic, partition.partition()),
                                        extent.lagOf(committed.offset())));
                    }
                });
        return values;
    }
}
