package io.kq.metadata.streams;

import static java.util.Objects.requireNonNull;

import io.kq.metadata.streams.TopicProblem.Kind;
import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lays a valid topology over the topics that exist: how many tasks and partitions it needs, which
 * internal topics are missing, and what else keeps it from running (rule 22). Immutable once built.
 */
public final class TopicLayout {
    private static final int NAMES_SHOWN_MAX = 5;

    private final Topology topology;

    /** The partition counts that the topology needs. */
    private final Map<String, Integer> counts = new HashMap<>();

    private final Map<String, Integer> taskCounts = new TreeMap<>();
    private final List<InternalTopic> missing = new ArrayList<>();
    private @Nullable TopicProblem problem;

    private TopicLayout(Topology topology) {
        this.topology = topology;
    }

    /**
     * Computes the layout.
     *
     * @param existing the partition count of a topic, or 0 if it does not exist
     */
    public static TopicLayout of(Topology topology, ToIntFunction<String> existing) {
        TopicLayout layout = new TopicLayout(topology);
        layout.addSources(existing);
        if (layout.problem == null) {
            layout.addInternalTopics(existing);
        }
        return layout;
    }

    public Optional<TopicProblem> problem() {
        return Optional.ofNullable(problem);
    }

    /** The topics to create, each with its partition count; none while there is another problem. */
    public List<InternalTopic> missingTopics() {
        return problem != null && problem.kind() == Kind.MISSING_INTERNAL_TOPICS
                ? List.copyOf(missing)
                : List.of();
    }

    /** The partition count that a topic has or will get; 0 if it is not known yet. */
    public int partitionCount(String topic) {
        return counts.getOrDefault(topic, 0);
    }

    /** A subtopology's number of tasks; 0 while there is a problem. */
    public int taskCount(String subtopology) {
        return problem == null ? taskCounts.getOrDefault(subtopology, 0) : 0;
    }

    private void addSources(ToIntFunction<String> existing) {
        for (Subtopology subtopology : topology.subtopologies()) {
            subtopology.sourceTopics().forEach(name -> counts.put(name, existing.applyAsInt(name)));
        }
        List<String> absent =
                counts.keySet().stream()
                        .filter(name -> partitionCount(name) == 0)
                        .sorted()
                        .toList();
        if (!absent.isEmpty()) {
            report(Kind.MISSING_SOURCE_TOPICS, "Source topics are missing: " + list(absent) + ".");
        }
    }

    private void addInternalTopics(ToIntFunction<String> existing) {
        Map<String, Integer> upstream = RepartitionCounts.of(topology, existing);
        Set<String> inputs = topology.inputTopics();
        for (Subtopology subtopology : topology.subtopologies()) {
            addRepartitionTopics(subtopology, upstream, existing);
            int tasks =
                    subtopology.inputTopics().stream()
                            .mapToInt(this::partitionCount)
                            .max()
                            .orElse(0);
            taskCounts.put(subtopology.id(), tasks);
            for (InternalTopic changelog : subtopology.changelogs()) {
                if (!inputs.contains(changelog.name())) {
                    counts.put(changelog.name(), tasks);
                    compare(changelog, existing);
                }
            }
        }
        if (!missing.isEmpty()) {
            List<String> names = missing.stream().map(InternalTopic::name).toList();
            report(
                    Kind.MISSING_INTERNAL_TOPICS,
                    "Internal topics are missing: " + list(names) + ".");
        }
    }

    /**
     * An existing topic keeps its count unless the application has fixed another. Any count is
     * correct that agrees with the joined topics and the changelogs, and the classic protocol may
     * have chosen a different one.
     */
    private void addRepartitionTopics(
            Subtopology subtopology,
            Map<String, Integer> upstream,
            ToIntFunction<String> existing) {
        for (InternalTopic topic : subtopology.repartitionSources()) {
            int count =
                    topic.partitions() > 0 ? topic.partitions() : existing.applyAsInt(topic.name());
            if (count > 0) {
                counts.put(topic.name(), count);
            }
        }
        for (Set<String> group : merged(subtopology.copartitionGroups())) {
            copartition(group, subtopology.sourceTopics(), upstream);
        }
        for (InternalTopic topic : subtopology.repartitionSources()) {
            counts.putIfAbsent(topic.name(), requireNonNull(upstream.get(topic.name())));
            compare(topic, existing);
        }
    }

    /** Kafka Streams can send groups that overlap. The smaller one joins the larger. */
    private static List<Set<String>> merged(List<Set<String>> groups) {
        Map<String, Set<String>> byTopic = new TreeMap<>();
        for (Set<String> group : groups) {
            Set<String> union = new TreeSet<>();
            for (String topic : group) {
                if (!union.contains(topic)) {
                    Set<String> other = byTopic.getOrDefault(topic, new TreeSet<>(Set.of(topic)));
                    Set<String> smaller = other.size() < union.size() ? other : union;
                    union = other.size() < union.size() ? union : other;
                    union.addAll(smaller);
                    for (String moved : smaller) {
                        byTopic.put(moved, union);
                    }
                    byTopic.put(topic, union);
                }
            }
        }
        return byTopic.entrySet().stream()
                .filter(one -> one.getKey().equals(one.getValue().iterator().next()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The topics whose count is decided must agree, and the others follow them. */
    private void copartition(
            Set<String> group, Set<String> sources, Map<String, Integer> upstream) {
        Map<String, Integer> decided = new TreeMap<>();
        group.stream()
                .filter(counts::containsKey)
                .forEach(name -> decided.put(name, partitionCount(name)));
        if (Set.copyOf(decided.values()).size() > 1) {
            report(Kind.INCORRECTLY_PARTITIONED_TOPICS, disagreement(decided, sources));
        }
        Map<String, Integer> candidates = decided.isEmpty() ? upstream : decided;
        int count =
                group.stream().mapToInt(name -> candidates.getOrDefault(name, 0)).max().orElse(0);
        group.forEach(name -> counts.putIfAbsent(name, count));
    }

    private static String disagreement(Map<String, Integer> decided, Set<String> sources) {
        List<Integer> ofSources =
                decided.keySet().stream()
                        .filter(sources::contains)
                        .map(decided::get)
                        .distinct()
                        .toList();
        for (Map.Entry<String, Integer> topic : decided.entrySet()) {
            if (ofSources.size() == 1 && !ofSources.contains(topic.getValue())) {
                // Kafka's wording, which applications and their tests match.
                return "Number of partitions ["
                        + topic.getValue()
                        + "] of repartition topic ["
                        + topic.getKey()
                        + "] doesn't match number of partitions ["
                        + ofSources.get(0)
                        + "] of the source topic.";
            }
        }
        return "Joined topics need equal partition counts: "
                + list(decided.entrySet().stream().map(Object::toString).toList())
                + ".";
    }

    private void compare(InternalTopic topic, ToIntFunction<String> existing) {
        int needed = partitionCount(topic.name());
        int found = existing.applyAsInt(topic.name());
        if (found == 0) {
            missing.add(
                    new InternalTopic(
                            topic.name(), needed, topic.replicationFactor(), topic.configs()));
        } else if (found != needed) {
            report(
                    Kind.INCORRECTLY_PARTITIONED_TOPICS,
                    "Internal topic "
                            + topic.name()
                            + " has "
                            + found
                            + " partitions, but the topology needs "
                            + needed
                            + ".");
        }
    }

    /** The first problem stands. */
    private void report(Kind kind, String detail) {
        if (problem == null) {
            problem = new TopicProblem(kind, detail);
        }
    }

    private static String list(Collection<String> names) {
        int hidden = names.size() - NAMES_SHOWN_MAX;
        return names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "))
                + (hidden > 0 ? " and " + hidden + " more" : "");
    }
}
