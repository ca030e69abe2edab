package io.kq.metadata.streams;

import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Gives each repartition topic its fixed partition count, or else the largest one upstream. Counts
 * spread downstream, the largest first, so each subtopology is visited once, even in the cycle of a
 * table's foreign-key join with itself. Pure.
 */
final class RepartitionCounts {
    private record Input(Subtopology reader, int partitions) {}

    private RepartitionCounts() {}

    /** The counts by topic. A topic that nothing with a known count leads to is left out. */
    static Map<String, Integer> of(Topology topology, ToIntFunction<String> sourcePartitions) {
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Subtopology> flexibleReaders = new HashMap<>();
        List<Input> known = new ArrayList<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (String source : subtopology.sourceTopics()) {
                known.add(new Input(subtopology, sourcePartitions.applyAsInt(source)));
            }
            for (InternalTopic topic : subtopology.repartitionSources()) {
                if (topic.partitions() > 0) {
                    counts.put(topic.name(), topic.partitions());
                    known.add(new Input(subtopology, topic.partitions()));
                } else {
                    flexibleReaders.put(topic.name(), subtopology);
                }
            }
        }
        known.sort(Comparator.comparingInt(Input::partitions).reversed());

        Set<String> visited = new HashSet<>();
        for (Input input : known) {
            Deque<Subtopology> reached = new ArrayDeque<>(List.of(input.reader()));
            while (!reached.isEmpty()) {
                Subtopology writer = reached.remove();
                if (!visited.add(writer.id())) {
                    continue;
                }
                for (String sink : writer.repartitionSinks()) {
                    Subtopology reader = flexibleReaders.remove(sink);
                    if (reader != null) {
                        counts.put(sink, input.partitions());
                        reached.add(reader);
                    }
                }
            }
        }
        return counts;
    }
}
