package io.kq.cli.groups;

import io.kq.cli.shell.Session;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** How far a group is behind, by partition. */
final class GroupLags {

    /**
     * One partition of a group.
     *
     * @param current committed; empty: nowhere yet
     * @param start where its log begins, if the group is behind; 0: not known
     * @param end where its log ends; empty: nobody can say now
     * @param metadata the committer's own words
     */
    record Row(
            TopicPartition partition,
            OptionalLong current,
            OptionalInt leaderEpoch,
            long start,
            OptionalLong end,
            String metadata,
            Optional<GroupDescription.Member> member) {

        /** Records that are not read yet and still exist; empty: not known. */
        OptionalLong lag() {
            if (current.isEmpty() || end.isEmpty()) {
                return OptionalLong.empty();
            }
            long next = Math.max(start, current.getAsLong());
            return OptionalLong.of(Math.max(0, end.getAsLong() - next));
        }
    }

    private GroupLags() {}

    /** In the order of topics and partitions; those that somebody has, or that have an offset. */
    static List<Row> of(Session session, GroupDescription group) {
        Set<TopicPartition> partitions = group.partitions();
        Set<TopicPartition> led = led(session, partitions);
        Map<TopicPartition, Long> ends = offsets(session, led, Position.LATEST);
        Set<TopicPartition> behind = new HashSet<>();
        ends.forEach(
                (partition, end) -> {
                    GroupDescription.Offset at = group.offsets().get(partition);
                    if (at != null && at.offset() < end) {
                        behind.add(partition);
                    }
                });
        Map<TopicPartition, Long> starts = offsets(session, behind, Position.EARLIEST);
        List<Row> rows = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            GroupDescription.Offset at = group.offsets().get(partition);
            Long end = ends.get(partition);
            rows.add(
                    new Row(
                            partition,
                            at == null ? OptionalLong.empty() : OptionalLong.of(at.offset()),
                            at == null ? OptionalInt.empty() : at.leaderEpoch(),
                            starts.getOrDefault(partition, 0L),
                            end == null ? OptionalLong.empty() : OptionalLong.of(end),
                            at == null ? "" : at.metadata(),
                            group.owner(partition)));
        }
        return rows;
    }

    /** Without those whose leader does not answer: the rest is worth to be seen. */
    private static Map<TopicPartition, Long> offsets(
            Session session, Set<TopicPartition> partitions, Position which) {
        if (partitions.isEmpty()) {
            return Map.of();
        }
        try {
            return ask(session, partitions, which);
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.UNREACHABLE) {
                throw e;
            }
            Map<TopicPartition, Long> known = new HashMap<>();
            for (TopicPartition partition : partitions) {
                try {
                    known.putAll(ask(session, List.of(partition), which));
                } catch (RejectedException one) {
                    session.trace(
                            "cannot get the offset of " + partition + ": " + one.getMessage());
                }
            }
            return known;
        }
    }

    /** Those that have a leader: to ask for others costs the whole time of a request. */
    private static Set<TopicPartition> led(Session session, Set<TopicPartition> partitions) {
        Set<String> names = new TreeSet<>();
        partitions.forEach(partition -> names.add(partition.topic()));
        Set<TopicPartition> led = new HashSet<>();
        for (TopicDescription topic :
                session.await(session.admin().describeTopics(names)).values()) {
            topic.partitions().stream()
                    .filter(partition -> partition.leader() >= 0)
                    .map(partition -> new TopicPartition(topic.name(), partition.index()))
                    .filter(partitions::contains)
                    .forEach(led::add);
        }
        return led;
    }

    private static Map<TopicPartition, Long> ask(
            Session session, Iterable<TopicPartition> partitions, Position which) {
        Map<TopicPartition, Position> positions = new HashMap<>();
        partitions.forEach(partition -> positions.put(partition, which));
        return session.await(session.admin().listOffsets(positions));
    }
}
