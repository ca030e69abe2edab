package io.kq.metadata.streams;

import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Rejects topologies that could not run on any topics, or that are too large. Pure. */
public final class TopologyRules {
    /** The value of the error's {@code field}. */
    public static final String FIELD = "topology";

    /** A third of a log entry, which also holds the members that join. */
    private static final long BYTES_MAX = 512 << 10;

    public static final int SUBTOPOLOGY_ID_CHARS_MAX = 64;

    private TopologyRules() {}

    /**
     * Checks a topology.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static void requireValid(Topology topology) {
        long bytes = StreamsSize.encoded(topology);
        if (bytes > BYTES_MAX) {
            throw invalid("It takes " + bytes + " bytes; the maximum is " + BYTES_MAX + ".");
        }
        Set<String> ids = new TreeSet<>();
        Set<String> inputs = new TreeSet<>();
        Set<String> repartitioned = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            requireValid(subtopology);
            if (!ids.add(subtopology.id())) {
                throw invalid("Two subtopologies have the id '" + subtopology.id() + "'.");
            }
            subtopology.sourceTopics().forEach(name -> addInput(name, inputs));
            for (InternalTopic topic : subtopology.repartitionSources()) {
                addInput(topic.name(), inputs);
                repartitioned.add(topic.name());
            }
        }
        requireOwnChangelogs(topology, inputs);
        Map<String, Integer> counts = RepartitionCounts.of(topology, source -> 1);
        for (String name : repartitioned) {
            if (!counts.containsKey(name)) {
                throw invalid(
                        "No source topic leads to repartition topic '"
                                + name
                                + "', so its partition count is unknown.");
            }
        }
    }

    /** Otherwise two tasks would own one partition. */
    private static void addInput(String name, Set<String> inputs) {
        if (!inputs.add(name)) {
            throw invalid("It reads topic '" + name + "' twice.");
        }
    }

    private static void requireValid(Subtopology subtopology) {
        String id = subtopology.id();
        if (id.isEmpty()
                || id.length() > SUBTOPOLOGY_ID_CHARS_MAX
                || id.chars().anyMatch(Character::isISOControl)) {
            throw invalid(
                    "A subtopology id must have 1 to "
                            + SUBTOPOLOGY_ID_CHARS_MAX
                            + " printable characters.");
        }
        Set<String> inputs = subtopology.inputTopics();
        if (inputs.isEmpty()) {
            throw invalid("Subtopology '" + id + "' reads no topic.");
        }
        if (!subtopology.copartitionGroups().stream().allMatch(inputs::containsAll)) {
            throw invalid("Subtopology '" + id + "' copartitions a topic that it does not read.");
        }
        for (InternalTopic topic : subtopology.repartitionSources()) {
            if (topic.partitions() < 0) {
                throw invalid("Topic '" + topic.name() + "' has a negative partition count.");
            }
        }
        for (InternalTopic topic : subtopology.changelogs()) {
            if (topic.partitions() != 0) {
                throw invalid(
                        "Changelog topic '" + topic.name() + "' must not fix its partition count.");
            }
        }
    }

    /** A changelog has one partition per task, so it cannot serve two subtopologies. */
    private static void requireOwnChangelogs(Topology topology, Set<String> inputs) {
        Set<String> changelogs = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic topic : subtopology.changelogs()) {
                String name = topic.name();
                if (!inputs.contains(name) && !changelogs.add(name)) {
                    throw invalid("It uses changelog topic '" + name + "' twice.");
                }
            }
        }
    }

    /** The error for a topology, with the {@code problem} as a sentence. */
    public static RejectedException invalid(String problem) {
        return new RejectedException(
                        ErrorCode.INVALID_ARGUMENT, "The topology is not valid. " + problem)
                .with("field", FIELD);
    }
}
