package io.kq.metadata.streams;

import io.kq.metadata.streams.Topology.InternalTopic;
import io.kq.metadata.streams.Topology.Subtopology;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Upper bounds of the encoded size of a streams group's parts, and estimates of their heap. */
public final class StreamsSize {
    /** The tags, length and numbers of a nested message. */
    private static final int FRAME = 24;

    private static final int TEXT_FRAME = 4;
    private static final int PARTITION = 5;

    /** A decoded string or entry takes several times its encoded size. */
    private static final int HEAP_PER_ENCODED_BYTE = 4;

    /** A task in a sorted set, with its part of the subtopology id. */
    private static final int CLAIM_HEAP = 70;

    private StreamsSize() {}

    public static long encoded(StreamsState state) {
        return FRAME
                + encoded(state.topology())
                + state.problem()
                        .map(one -> texts(List.of(one.kind().name(), one.detail())))
                        .orElse(0L)
                + texts(List.of(state.creationError(), state.shutdownRequester()));
    }

    static long encoded(Topology topology) {
        long bytes = FRAME;
        for (Subtopology one : topology.subtopologies()) {
            bytes += FRAME + text(one.id());
            bytes += texts(one.sourceTopics()) + texts(one.repartitionSinks());
            bytes += topics(one.repartitionSources()) + topics(one.changelogs());
            for (Set<String> group : one.copartitionGroups()) {
                bytes += FRAME + texts(group);
            }
        }
        return bytes;
    }

    public static long encoded(StreamsProfile profile, MemberTasks tasks) {
        long bytes = encoded(profile);
        for (Set<Task> claims : claims(tasks)) {
            bytes += FRAME + (long) PARTITION * claims.size();
            for (String subtopology : Tasks.bySubtopology(claims).keySet()) {
                bytes += FRAME + text(subtopology);
            }
        }
        return bytes;
    }

    private static long encoded(StreamsProfile profile) {
        return 2 * FRAME
                + texts(List.of(profile.processId(), profile.rackId()))
                + profile.endpoint().map(endpoint -> text(endpoint.host())).orElse(0L)
                + entries(profile.clientTags());
    }

    /** What the next target can add to the members' records, whichever tasks move. */
    public static long ofAssignment(Topology topology, int members, long tasks, int standbys) {
        // In the target and in the assignment: open on each of its members, and active on one.
        long claims = 2 * tasks * (2 + standbys);
        long lists = Math.min(claims, 6L * members * topology.subtopologies().size());
        long idBytes =
                topology.subtopologies().stream().mapToLong(one -> text(one.id())).max().orElse(0);
        return PARTITION * claims + (FRAME + idBytes) * lists;
    }

    public static long heap(StreamsState state) {
        return HEAP_PER_ENCODED_BYTE * encoded(state);
    }

    public static long heap(StreamsProfile profile, MemberTasks tasks) {
        return HEAP_PER_ENCODED_BYTE * encoded(profile)
                + CLAIM_HEAP * claims(tasks).stream().mapToLong(Set::size).sum();
    }

    private static List<Set<Task>> claims(MemberTasks tasks) {
        return List.of(
                tasks.assigned().open(),
                tasks.assigned().active(),
                tasks.revoking().open(),
                tasks.revoking().active(),
                tasks.target().open(),
                tasks.target().active());
    }

    private static long topics(List<InternalTopic> topics) {
        return topics.stream()
                .mapToLong(topic -> FRAME + text(topic.name()) + entries(topic.configs()))
                .sum();
    }

    private static long entries(Map<String, String> map) {
        return (long) TEXT_FRAME * map.size() + texts(map.keySet()) + texts(map.values());
    }

    private static long texts(Collection<String> texts) {
        return texts.stream().mapToLong(StreamsSize::text).sum();
    }

    private static long text(String text) {
        return TEXT_FRAME + (long) text.getBytes(StandardCharsets.UTF_8).length;
    }
}
