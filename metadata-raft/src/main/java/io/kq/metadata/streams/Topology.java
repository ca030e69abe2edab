package io.kq.metadata.streams;

import io.kq.protocol.SortedCopy;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The topics of a Kafka Streams application, and how its subtopologies connect them. A group stores
 * only one that {@link TopologyRules} accept. Immutable.
 *
 * @param epoch only shown; Kafka Streams always sends 0
 */
public record Topology(int epoch, List<Subtopology> subtopologies) {
    public Topology {
        subtopologies =
                subtopologies.stream().sorted(Comparator.comparing(Subtopology::id)).toList();
    }

    /**
     * A topic that the broker creates for the application.
     *
     * @param partitions 0 unless the application has fixed the count
     * @param replicationFactor 0 for the cluster's default
     */
    public record InternalTopic(
            String name, int partitions, int replicationFactor, Map<String, String> configs) {
        public InternalTopic {
            configs = SortedCopy.of(configs);
        }
    }

    /**
     * A part of the topology that runs as tasks of its own.
     *
     * @param repartitionSinks the repartition topics that it writes
     * @param repartitionSources the repartition topics that it reads
     * @param changelogs may include a source topic, if a table is restored from it
     * @param copartitionGroups sets of its input topics that need equal partition counts
     */
    public record Subtopology(
            String id,
            Set<String> sourceTopics,
            Set<String> repartitionSinks,
            List<InternalTopic> repartitionSources,
            List<InternalTopic> changelogs,
            List<Set<String>> copartitionGroups) {
        public Subtopology {
            sourceTopics = SortedCopy.setOf(sourceTopics);
            repartitionSinks = SortedCopy.setOf(repartitionSinks);
            repartitionSources = byName(repartitionSources);
            changelogs = byName(changelogs);
            // Instances of one application list the groups in any order.
            copartitionGroups =
                    copartitionGroups.stream()
                            .map(SortedCopy::setOf)
                            .sorted(Comparator.comparing(Set::toString))
                            .toList();
        }

        private static List<InternalTopic> byName(List<InternalTopic> topics) {
            return topics.stream().sorted(Comparator.comparing(InternalTopic::name)).toList();
        }

        /** Its source and repartition topics. */
        public Set<String> inputTopics() {
            Set<String> names = new TreeSet<>(sourceTopics);
            repartitionSources.forEach(topic -> names.add(topic.name()));
            return names;
        }
    }

    /** The input topics of each subtopology. */
    public Map<String, Set<String>> inputsBySubtopology() {
        Map<String, Set<String>> inputs = new TreeMap<>();
        subtopologies.forEach(one -> inputs.put(one.id(), one.inputTopics()));
        return inputs;
    }

    /** The topics that every member subscribes to. */
    public Set<String> inputTopics() {
        Set<String> names = new TreeSet<>();
        subtopologies.forEach(one -> names.addAll(one.inputTopics()));
        return names;
    }

    public Set<String> allTopics() {
        Set<String> names = inputTopics();
        for (Subtopology subtopology : subtopologies) {
            names.addAll(subtopology.repartitionSinks());
            subtopology.changelogs().forEach(topic -> names.add(topic.name()));
        }
        return names;
    }
}
