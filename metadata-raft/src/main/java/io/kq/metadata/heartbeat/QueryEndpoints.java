package io.kq.metadata.heartbeat;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.GroupMember;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.StreamsProfile.Endpoint;
import io.kq.metadata.streams.Task;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.Topology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Tells the members of a streams group which instance answers interactive queries. Pure. */
public final class QueryEndpoints {
    /** Odd, with its bits spread evenly. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** The input partitions of one instance's tasks, by topic. */
    public record Partitions(
            Endpoint endpoint,
            Map<String, List<Integer>> active,
            Map<String, List<Integer>> standby) {}

    private QueryEndpoints() {}

    /**
     * A hash of all that the endpoints depend on. Clients only compare it, and unlike a counter it
     * means the same to the next coordinator. It is never negative, as a new client's is.
     */
    static int epoch(ConsumerGroup group) {
        long hash = 0;
        for (GroupMember member : group.members().values()) {
            Optional<Endpoint> endpoint = endpointOf(member);
            if (endpoint.isPresent()) {
                hash = mix(hash, member.id().hashCode());
                hash = mix(hash, endpoint.get().hashCode());
                hash = mix(hash, member.epoch());
                hash = mix(hash, member.version());
            }
        }
        return (int) (hash >>> (Long.SIZE - Integer.SIZE + 1));
    }

    private static long mix(long hash, int value) {
        return (Long.rotateLeft(hash, Integer.SIZE) + value) * MULTIPLIER;
    }

    /**
     * One entry for all threads of an instance, because clients up to 4.3 keep only an endpoint's
     * last entry. A task that is being revoked stays listed, since they derive a topic's partition
     * count from the list.
     */
    static List<Partitions> of(
            ConsumerGroup group, Topology topology, ToIntFunction<String> partitionCounts) {
        Map<Endpoint, Tasks> byEndpoint = new LinkedHashMap<>();
        for (GroupMember member : group.members().values()) {
            endpointOf(member)
                    .ifPresent(one -> byEndpoint.merge(one, member.tasks().owned(), Tasks::plus));
        }
        Map<String, Set<String>> inputs = topology.inputsBySubtopology();
        return byEndpoint.entrySet().stream()
                .map(one ->
                        new Partitions(
                                one.getKey(),
                                partitions(one.getValue().active(), inputs, partitionCounts),
                                partitions(one.getValue().standby(), inputs, partitionCounts)))
                .toList();
    }

    private static Optional<Endpoint> endpointOf(GroupMember member) {
        return member.info().streams().flatMap(StreamsProfile::endpoint);
    }

    private static Map<String, List<Integer>> partitions(
            Set<Task> tasks, Map<String, Set<String>> inputs, ToIntFunction<String> counts) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        for (Task task : tasks) {
            for (String topic : inputs.getOrDefault(task.subtopology(), Set.of())) {
                if (task.partition() < counts.applyAsInt(topic)) {
                    byTopic.computeIfAbsent(topic, name -> new ArrayList<>()).add(task.partition());
                }
            }
        }
        return byTopic;
    }
}
