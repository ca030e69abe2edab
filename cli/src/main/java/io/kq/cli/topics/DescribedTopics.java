package io.kq.cli.topics;

import io.kq.cli.shell.PartitionMinIsr;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code --describe}, in the lines of Kafka 2.7: a line for the topic, then one for each partition,
 * fields apart by tabs. {@code -o wide} has more fields.
 */
final class DescribedTopics {

    private DescribedTopics() {}

    static void print(
            Session session,
            Stream<TopicDescription> topics,
            DescribeFilter filter,
            boolean named) {
        Terminal terminal = session.terminal();
        PartitionMinIsr minIsr = new PartitionMinIsr(session);
        // The filters are for outages, in which a leader's timeout would slow down the command.
        Function<TopicDescription, TopicHolds> holds =
                topic -> filter.isUsed() ? TopicHolds.NONE : TopicHolds.of(session, topic, named);
        Stream<TopicDescription> shown =
                topics.filter(filter::accepts).map(t -> filtered(t, filter, minIsr));
        switch (session.format()) {
            case JSON, JSONL ->
                    TopicJson.describe(
                            session,
                            shown.filter(t -> !filter.ofPartitions() || !t.partitions().isEmpty()),
                            holds);
            case NAME -> shown.forEach(topic -> terminal.println(topic.name()));
            case TABLE ->
                    shown.forEach(
                            session.isKafkaTool()
                                    ? new KafkaDescription(session, filter)::print
                                    : topic ->
                                            print(
                                                    session,
                                                    topic,
                                                    filter,
                                                    holds.apply(topic),
                                                    false));
            case WIDE ->
                    shown.forEach(topic -> print(session, topic, filter, holds.apply(topic), true));
        }
    }

    private static TopicDescription filtered(
            TopicDescription topic, DescribeFilter filter, PartitionMinIsr minIsr) {
        return topic.with(
                topic.partitions().stream().filter(p -> filter.accepts(topic, p, minIsr)).toList());
    }

    private static void print(
            Session session,
            TopicDescription topic,
            DescribeFilter filter,
            TopicHolds holds,
            boolean wide) {
        Terminal terminal = session.terminal();
        if (!filter.ofPartitions()) {
            terminal.println(topicLine(topic, wide));
        }
        if (!filter.withOverrides) {
            TopicTiers tiers = TopicTiers.of(session, topic);
            for (PartitionDescription partition : topic.partitions()) {
                terminal.println(
                        partitionLine(topic, partition, wide)
                                + tiers.fields(partition.index(), wide)
                                + holds.fields(partition.index()));
            }
        }
    }

    private static String topicLine(TopicDescription topic, boolean wide) {
        String configs =
                new TreeMap<>(topic.configs())
                        .entrySet().stream()
                                .map(e -> e.getKey() + "=" + e.getValue())
                                .collect(Collectors.joining(","));
        return "Topic: "
                + topic.name()
                + (wide ? "\tTopicId: " + topic.topicId() : "")
                + "\tPartitionCount: "
                + topic.partitions().size()
                + "\tReplicationFactor: "
                + topic.replicationFactor()
                + (wide ? "\tMinIsr: " + topic.minInsyncReplicas() : "")
                + "\tConfigs: "
                + configs;
    }

    static String partitionLine(
            TopicDescription topic, PartitionDescription partition, boolean wide) {
        return "\tTopic: "
                + topic.name()
                + "\tPartition: "
                + partition.index()
                + "\tLeader: "
                + (partition.leader() < 0 ? "none" : Integer.toString(partition.leader()))
                + (wide ? "\tLeaderEpoch: " + partition.leaderEpoch() : "")
                + "\tReplicas: "
                + joined(partition.replicas())
                + "\tIsr: "
                + joined(partition.isr())
                + (wide ? "\tElr: " + joined(partition.elr()) : "")
                + (wide ? "\tOffline: " + joined(partition.offline()) : "")
                + (wide ? reassigned("Adding", partition.adding()) : "")
                + (wide ? reassigned("Removing", partition.removing()) : "");
    }

    /** Only while a reassignment runs. */
    private static String reassigned(String what, List<Integer> ids) {
        return ids.isEmpty() ? "" : "\t" + what + ": " + joined(ids);
    }

    static String joined(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
