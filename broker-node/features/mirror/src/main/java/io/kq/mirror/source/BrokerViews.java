package io.kq.mirror.source;

import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.source.SourceCluster.Route;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * Combines the metadata of several brokers. One that is cut off from its controller keeps serving
 * its last metadata and logs without an error, so only the others or a {@link ControllerProbe} can
 * show that it is stale. Pure.
 */
final class BrokerViews {

    /** In a large cluster, so many brokers stand in for a majority. */
    private static final int QUORUM_MAX = 3;

    private final List<MetadataResponseData> current;
    private final Map<Integer, MetadataResponseBroker> brokers = new TreeMap<>();
    private final int responseCount;

    /** Takes at least one response, each from another broker. */
    BrokerViews(List<MetadataResponseData> views) {
        Set<String> ids = new TreeSet<>(views.stream().map(BrokerViews::clusterId).toList());
        if (ids.size() > 1) {
            throw new SourceException(
                    "The source's addresses lead to several clusters: " + ids + ".");
        }
        List<MetadataResponseData> newest =
                views.stream()
                        .filter(view -> views.stream().noneMatch(other -> precedes(view, other)))
                        .toList();
        // Without a metadata log, as with ZooKeeper, each can be behind in another partition.
        this.current = newest.isEmpty() ? List.copyOf(views) : newest;
        this.responseCount = views.size();
        current.forEach(view -> view.brokers().forEach(one -> brokers.put(one.nodeId(), one)));
    }

    private static String clusterId(MetadataResponseData view) {
        return Objects.toString(view.clusterId(), "");
    }

    /** Whether a leader epoch proves that {@code view} is the older one. */
    private static boolean precedes(MetadataResponseData view, MetadataResponseData other) {
        for (MetadataResponseTopic topic : view.topics()) {
            MetadataResponseTopic same = other.topics().find(topic.name());
            if (same != null && same.topicId().equals(topic.topicId())) {
                Map<Integer, MetadataResponsePartition> theirs = newestPartitions(List.of(same));
                if (topic.partitions().stream()
                        .anyMatch(own ->
                                own.leaderEpoch()
                                        < theirs.getOrDefault(own.partitionIndex(), own)
                                                .leaderEpoch())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Map<Integer, MetadataResponsePartition> newestPartitions(
            List<MetadataResponseTopic> versions) {
        Comparator<MetadataResponsePartition> age =
                Comparator.comparingInt(MetadataResponsePartition::leaderEpoch)
                        .thenComparing(one -> one.leaderId() >= 0);
        return versions.stream()
                .flatMap(topic -> topic.partitions().stream())
                .collect(
                        Collectors.toMap(
                                MetadataResponsePartition::partitionIndex,
                                one -> one,
                                BinaryOperator.maxBy(age)));
    }

    /** How many of a cluster's live brokers must respond to confirm its leaders. */
    static int quorum(int brokerCount) {
        return Math.min(QUORUM_MAX, brokerCount / 2 + 1);
    }

    /** The live brokers with alternating racks, because a rack can be cut off as a whole. */
    List<Broker> brokers() {
        Map<String, Integer> countByRack = new HashMap<>();
        Map<Integer, List<Broker>> rounds = new TreeMap<>();
        for (MetadataResponseBroker one : brokers.values()) {
            int round = countByRack.merge(String.valueOf(one.rack()), 1, Integer::sum);
            rounds.computeIfAbsent(round, first -> new ArrayList<>()).add(broker(one));
        }
        return rounds.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Those that every view lists, if there are any. A fenced broker that led nothing still lists
     * itself, and no leader epoch proves it stale.
     */
    List<Broker> undisputedBrokers() {
        List<Broker> listedByAll =
                brokers().stream()
                        .filter(one ->
                                current.stream()
                                        .allMatch(view -> view.brokers().find(one.id()) != null))
                        .toList();
        return listedByAll.isEmpty() ? brokers() : listedByAll;
    }

    private static Broker broker(MetadataResponseBroker one) {
        return new Broker(one.nodeId(), one.host(), one.port());
    }

    /** Has each topic and partition that any broker knows, unless that broker is proven stale. */
    SourceCluster cluster() {
        SourceCluster cluster =
                new SourceCluster(
                        clusterId(current.get(0)),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        new HashSet<>());
        Map<String, List<MetadataResponseTopic>> described = new HashMap<>();
        for (MetadataResponseData view : current) {
            for (MetadataResponseTopic topic : view.topics()) {
                Errors error = Errors.forCode(topic.errorCode());
                if (error == Errors.NONE) {
                    described.computeIfAbsent(topic.name(), name -> new ArrayList<>()).add(topic);
                } else if (error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                    cluster.errors().put(topic.name(), error.name());
                }
            }
        }
        cluster.errors().keySet().removeAll(described.keySet());
        described.forEach((name, versions) -> add(name, versions, cluster));
        return cluster;
    }

    private void add(String name, List<MetadataResponseTopic> versions, SourceCluster cluster) {
        Map<Uuid, List<MetadataResponseTopic>> byId =
                versions.stream().collect(Collectors.groupingBy(MetadataResponseTopic::topicId));
        List<MetadataResponseTopic> most =
                Collections.max(byId.values(), Comparator.comparingInt(List::size));
        Uuid topicId = most.get(0).topicId();
        String id = Uuid.ZERO_UUID.equals(topicId) ? "" : topicId.toString();
        Map<Integer, MetadataResponsePartition> partitions = newestPartitions(most);
        Map<Integer, Route> routes = new HashMap<>();
        int highest = 0;
        for (MetadataResponsePartition one : partitions.values()) {
            highest = Math.max(highest, one.leaderEpoch());
            MetadataResponseBroker leader = brokers.get(one.leaderId());
            if (leader != null) {
                routes.put(one.partitionIndex(), new Route(broker(leader), one.leaderEpoch(), id));
            }
            if (responseCount < quorum(brokers.size()) && one.replicaNodes().size() > 1) {
                cluster.unconfirmed().add(new TopicPartition(name, one.partitionIndex()));
            }
        }
        if (byId.size() > 1) {
            // The topic was recreated, and ids do not show which one is the newer.
            routes.clear();
            cluster.errors().put(name, Errors.INCONSISTENT_TOPIC_ID.name());
        }
        cluster.topics()
                .put(
                        name,
                        new SourceCluster.Topic(
                                name,
                                id,
                                most.get(0).isInternal(),
                                partitions.size(),
                                highest,
                                routes,
                                partitions.values().stream()
                                        .anyMatch(one -> one.replicaNodes().size() > 1)));
    }
}
