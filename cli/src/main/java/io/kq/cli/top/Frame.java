package io.kq.cli.top;

import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ClusterDescription.NodeState;
import io.kq.client.admin.TrafficCounts;
import io.kq.client.admin.TrafficCounts.Traffic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What happened between two samples. Pure.
 *
 * @param led whether the metadata have a leader; else states of nodes are what was known before
 * @param topics those with traffic, in no order
 * @param groups in no order
 */
record Frame(
        long epochMillis,
        String clusterId,
        boolean led,
        Rates total,
        List<Node> nodes,
        List<Topic> topics,
        List<Group> groups,
        int skippedGroupCount) {

    /**
     * One node.
     *
     * @param rates empty: it did not answer both times, or was started anew in between
     */
    record Node(int id, String address, NodeState state, int leaderCount, Optional<Rates> rates) {}

    /** One topic, over all nodes. */
    record Topic(String name, Rates rates) {}

    /**
     * One consumer group.
     *
     * @param growth of its lag, records a second
     */
    record Group(String name, String state, int memberCount, OptionalLong lag, double growth) {}

    static Frame between(Sample before, Sample after) {
        Map<Integer, TrafficCounts> old =
                before.traffic().stream()
                        .collect(Collectors.toMap(TrafficCounts::nodeId, Function.identity()));
        Map<Integer, Rates> byNode = new HashMap<>();
        Map<String, Rates> byTopic = new TreeMap<>();
        for (TrafficCounts now : after.traffic()) {
            TrafficCounts then = old.get(now.nodeId());
            if (then == null || now.uptimeMillis() <= then.uptimeMillis()) {
                continue;
            }
            double seconds = (now.uptimeMillis() - then.uptimeMillis()) / 1000.0;
            byNode.put(now.nodeId(), Rates.between(then.total(), now.total(), seconds));
            now.topics()
                    .forEach((name, traffic) ->
                            byTopic.merge(
                                    name,
                                    Rates.between(
                                            then.topics().getOrDefault(name, Traffic.NONE),
                                            traffic,
                                            seconds),
                                    Rates::plus));
        }
        List<Node> nodes = new ArrayList<>();
        for (BrokerDescription node : after.cluster().brokers()) {
            nodes.add(
                    new Node(
                            node.id(),
                            node.address(),
                            node.state(),
                            node.leaderCount(),
                            Optional.ofNullable(byNode.get(node.id()))));
        }
        List<Topic> topics = new ArrayList<>();
        byTopic.forEach((name, rates) -> topics.add(new Topic(name, rates)));
        return new Frame(
                after.epochMillis(),
                after.cluster().clusterId(),
                after.cluster().quorum().leader() >= 0,
                byNode.values().stream().reduce(Rates.NONE, Rates::plus),
                nodes,
                topics,
                groups(before, after),
                after.skippedGroupCount());
    }

    private static List<Group> groups(Sample before, Sample after) {
        double seconds = (after.nanos() - before.nanos()) / 1e9;
        List<Group> groups = new ArrayList<>();
        after.groups()
                .forEach((name, now) -> {
                    Sample.Group then = before.groups().getOrDefault(name, now);
                    groups.add(
                            new Group(
                                    name,
                                    now.state(),
                                    now.memberCount(),
                                    now.lag(),
                                    growth(then.lag(), now.lag(), seconds)));
                });
        return groups;
    }

    private static double growth(OptionalLong then, OptionalLong now, double seconds) {
        return seconds > 0 && then.isPresent() && now.isPresent()
                ? (now.getAsLong() - then.getAsLong()) / seconds
                : 0;
    }
}
