package io.kq.cli.groups;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.kq.cli.groups.KafkaTable.Column;
import io.kq.cli.shell.Session;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.StreamsDescription;
import io.kq.client.admin.StreamsDescription.Task;
import io.kq.client.admin.StreamsDescription.Tasks;
import io.kq.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The tables of {@code kafka-streams-groups}. {@code kq groups} shows the same one for members. */
record StreamsTables(Session session, boolean verbose) {
    private static final String NONE = "-";

    void members(GroupDescription group) {
        StreamsDescription streams = group.streams().orElseThrow();
        if (session.isKafkaTool()) {
            Notices.streamsStatus(session, group);
        } else {
            Notices.beforeDescription(session, group);
        }
        List<Column> columns = new ArrayList<>(List.of(Column.growing("GROUP")));
        if (verbose) {
            columns.add(Column.fixed("TARGET-ASSIGNMENT-EPOCH", 25));
            columns.add(Column.fixed("TOPOLOGY-EPOCH", 14));
        }
        columns.add(Column.growing("MEMBER"));
        if (verbose) {
            columns.add(Column.fixed("MEMBER-PROTOCOL", 15));
            columns.add(Column.fixed("MEMBER-EPOCH", 15));
        }
        columns.addAll(
                List.of(
                        Column.growing("PROCESS"),
                        Column.growing("CLIENT-ID"),
                        Column.last("ASSIGNMENTS")));
        KafkaTable table = new KafkaTable(columns);
        Map<String, StreamsDescription.Member> threads =
                streams.members().stream()
                        .collect(Collectors.toMap(StreamsDescription.Member::memberId, one -> one));
        for (GroupDescription.Member member : group.members()) {
            table.row(row(group, member, Objects.requireNonNull(threads.get(member.memberId()))));
        }
        if (!table.isEmpty()) {
            table.print(session.terminal());
        }
    }

    private List<String> row(
            GroupDescription group,
            GroupDescription.Member member,
            StreamsDescription.Member thread) {
        List<String> cells = new ArrayList<>(List.of(group.listing().group()));
        if (verbose) {
            cells.add(Integer.toString(group.epoch()));
            cells.add(Integer.toString(group.streams().orElseThrow().topologyEpoch()));
        }
        cells.add(member.memberId());
        if (verbose) {
            cells.add("streams");
            cells.add(Integer.toString(member.epoch()));
        }
        cells.add(thread.processId());
        cells.add(member.clientId());
        cells.add(tasks("", thread.running()) + (verbose ? tasks("TARGET-", thread.target()) : ""));
        return cells;
    }

    /** Such as {@code ACTIVE: 0:[1,2]; 1:[0]; STANDBY: 1:[1]; }. */
    private static String tasks(String prefix, Tasks tasks) {
        return role(prefix + "ACTIVE", tasks.active()) + role(prefix + "STANDBY", tasks.standby());
    }

    private static String role(String name, List<Task> tasks) {
        Map<String, String> partitions =
                tasks.stream()
                        .collect(
                                groupingBy(
                                        Task::subtopology,
                                        TreeMap::new,
                                        mapping(
                                                task -> Integer.toString(task.partition()),
                                                joining(","))));
        return partitions.entrySet().stream()
                .map(one -> one.getKey() + ":[" + one.getValue() + "]; ")
                .collect(joining("", tasks.isEmpty() ? "" : name + ": ", ""));
    }

    void state(GroupDescription group) {
        Notices.ofStreams(session, group);
        List<Column> columns =
                new ArrayList<>(
                        List.of(
                                Column.growing("GROUP"),
                                new Column("COORDINATOR (ID)", 25, true),
                                Column.growing("ASSIGNOR"),
                                Column.fixed("STATE", 25)));
        // This tool has one blank before the id.
        String coordinator =
                StatePrinter.coordinator(session, group.listing().coordinatorId())
                        .replace("  (", " (");
        List<String> cells =
                new ArrayList<>(
                        List.of(
                                group.listing().group(),
                                coordinator,
                                group.assignor(),
                                group.listing().state()));
        if (verbose) {
            columns.add(Column.fixed("GROUP-EPOCH", 15));
            columns.add(Column.fixed("TARGET-ASSIGNMENT-EPOCH", 25));
            cells.add(Integer.toString(group.epoch()));
            cells.add(Integer.toString(group.epoch()));
        }
        columns.add(Column.last("#MEMBERS"));
        cells.add(Integer.toString(group.members().size()));
        KafkaTable table = new KafkaTable(columns);
        table.row(cells);
        table.print(session.terminal());
    }

    /** Only the partitions of active tasks. Without a commit, all their records count as lag. */
    void offsets(GroupDescription group) {
        Notices.streamsStatus(session, group);
        if (group.members().isEmpty()) {
            return;
        }
        List<Column> columns =
                new ArrayList<>(
                        List.of(
                                Column.growing("GROUP"),
                                Column.growing("TOPIC"),
                                Column.fixed("PARTITION", 10)));
        if (verbose) {
            List.of("CURRENT-OFFSET", "LEADER-EPOCH", "LOG-END-OFFSET")
                    .forEach(title -> columns.add(Column.fixed(title, 15)));
        }
        columns.add(Column.fixed("OFFSET-LAG", verbose ? 15 : 0));
        KafkaTable table = new KafkaTable(columns);
        List<GroupLags.Row> rows =
                GroupLags.of(session, group).stream()
                        .filter(row -> row.member().isPresent())
                        .toList();
        Map<TopicPartition, Long> starts = GroupLags.starts(session, rows);
        for (GroupLags.Row row : rows) {
            List<String> cells =
                    new ArrayList<>(
                            List.of(
                                    group.listing().group(),
                                    row.partition().topic(),
                                    Integer.toString(row.partition().partition())));
            if (verbose) {
                cells.add(number(row.current()));
                cells.add(
                        row.leaderEpoch().isPresent()
                                ? Integer.toString(row.leaderEpoch().getAsInt())
                                : NONE);
                cells.add(number(row.end()));
            }
            long next = row.current().orElse(starts.getOrDefault(row.partition(), 0L));
            cells.add(row.end().isPresent() ? Long.toString(row.end().getAsLong() - next) : NONE);
            table.row(cells);
        }
        table.print(session.terminal());
    }

    private static String number(OptionalLong number) {
        return number.isPresent() ? Long.toString(number.getAsLong()) : NONE;
    }
}
