package io.kq.cli.groups;

import io.kq.cli.shell.Session;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** How far a group is behind, by partition. */
final class GroupLags {

    /**
     * One partition of a group.
     *
     * @param current committed; empty: nowhere yet
     * @param lag records that are not read yet and still exist; empty: not known
     * @param end where its log ends; empty: nobody can say now
     * @param metadata the committer's own words
     */
    record Row(
            TopicPartition partition,
            OptionalLong current,
            OptionalInt leaderEpoch,
            OptionalLong lag,
            OptionalLong end,
            String metadata,
            Optional<GroupDescription.Member> member) {}

    private GroupLags() {}

    /** In the order of topics and partitions; those that somebody has, or that have an offset. */
    static List<Row> of(Session session, GroupDescription group) {
        Set<TopicPartition> partitions = group.partitions();
        Set<TopicPartition> led = led(session, partitions);
        Map<TopicPartition, Long> ends = offsets(session, led, at(session, Position.LATEST));
        Set<TopicPartition> behind = new HashSet<>();
        ends.forEach((partition, end) -> {
            GroupDescription.Offset at = group.offsets().get(partition);
            if (at != null && at.offset() < end) {
                behind.add(partition);
            }
        });
        Map<TopicPartition, Long> starts = offsets(session, behind, at(session, Position.EARLIEST));
        Map<TopicPartition, Long> recordEnds =
                offsets(session, behind, session.admin()::listRecordEndOffsets);
        List<Row> rows = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            GroupDescription.Offset at = group.offsets().get(partition);
            Long end = ends.get(partition);
            OptionalLong lag = OptionalLong.empty();
            if (at != null && end != null) {
                long next = Math.max(starts.getOrDefault(partition, 0L), at.offset());
                long recordEnd = Math.min(end, recordEnds.getOrDefault(partition, end));
                lag = OptionalLong.of(Math.max(0, recordEnd - next));
            }
            rows.add(
                    new Row(
                            partition,
                            at == null ? OptionalLong.empty() : OptionalLong.of(at.offset()),
                            at == null ? OptionalInt.empty() : at.leaderEpoch(),
                            lag,
                            end == null ? OptionalLong.empty() : OptionalLong.of(end),
                            at == null ? "" : at.metadata(),
                            group.owner(partition)));
        }
        return rows;
    }

    /** The start offsets of the rows that have no committed offset. */
    static Map<TopicPartition, Long> starts(Session session, List<Row> rows) {
        Set<TopicPartition> uncommitted =
                rows.stream()
                        .filter(row -> row.current().isEmpty() && row.end().isPresent())
                        .map(Row::partition)
                        .collect(Collectors.toSet());
        return offsets(session, uncommitted, at(session, Position.EARLIEST));
    }

    /** Without those whose leader does not answer: the rest is worth to be seen. */
    private static Map<TopicPartition, Long> offsets(
            Session session, Set<TopicPartition> partitions, Lookup lookup) {
        if (partitions.isEmpty()) {
            return Map.of();
        }
        try {
            return session.await(lookup.find(partitions));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.UNREACHABLE) {
                throw e;
            }
            Map<TopicPartition, Long> known = new HashMap<>();
            for (TopicPartition partition : partitions) {
                try {
                    known.putAll(session.await(lookup.find(Set.of(partition))));
                } catch (RejectedException one) {
                    session.trace(
                            "cannot get the offset of " + partition + ": " + one.getMessage());
                }
            }
            return Collections.unmodifiableMap(known);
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

    private static Lookup at(Session session, Position position) {
        return partitions -> LeaderOffsets.ask(session.admin(), List.copyOf(partitions), position);
    }

    private interface Lookup {
        CompletableFuture<Map<TopicPartition, Long>> find(Set<TopicPartition> partitions);
    }
}
