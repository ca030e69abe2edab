package io.kq.metadata.streams;

import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Topologies for tests. */
public final class SampleTopologies {
    /** Subtopology 0 merges {@code a} and {@code b} and repartitions them; 1 counts the keys. */
    public static final Topology COUNT =
            of(
                    reading("0", Set.of("a", "b"), Set.of("keyed")),
                    new Subtopology(
                            "1",
                            Set.of(),
                            Set.of(),
                            List.of(internal("keyed", 0)),
                            List.of(
                                    new InternalTopic(
                                            "counts", 0, 3, Map.of("cleanup.policy", "compact"))),
                            List.of(Set.of("keyed"))));

    private SampleTopologies() {}

    public static Topology of(Subtopology... subtopologies) {
        return new Topology(0, List.of(subtopologies));
    }

    /** A stateless subtopology that reads only source topics. */
    public static Subtopology reading(String id, Set<String> sources, Set<String> sinks) {
        return new Subtopology(id, sources, sinks, List.of(), List.of(), List.of());
    }

    static InternalTopic internal(String name, int partitions) {
        return new InternalTopic(name, partitions, 0, Map.of());
    }
}
