package io.kq.cli.files;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Which cell of a row of offsets has what.
 *
 * @param group -1: the rows name no group
 * @param count of all columns, including those that a header names and kq does not use
 */
record OffsetColumns(int group, int topic, int partition, int offset, int count) {

    /** Kafka's order: {@code topic,partition,offset}, or with the group first. */
    static OffsetColumns positional(int cells) {
        return cells == 4 ? new OffsetColumns(0, 1, 2, 3, 4) : new OffsetColumns(-1, 0, 1, 2, 3);
    }

    /**
     * The columns that a row names, if it is a header. Those of {@code kq groups}' tables count.
     */
    static Optional<OffsetColumns> ofHeader(List<String> cells) {
        List<String> names =
                cells.stream()
                        .map(cell -> cell.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""))
                        .toList();
        OffsetColumns columns =
                new OffsetColumns(
                        first(
                                names,
                                "group",
                                "groupid",
                                "groupname",
                                "consumergroup",
                                "consumergroupid"),
                        first(names, "topic", "topicname"),
                        first(names, "partition", "partitionid"),
                        first(names, "newoffset", "offset", "committedoffset", "currentoffset"),
                        names.size());
        return columns.topic >= 0 && columns.partition >= 0 && columns.offset >= 0
                ? Optional.of(columns)
                : Optional.empty();
    }

    private static int first(List<String> names, String... wanted) {
        for (String name : wanted) {
            if (names.contains(name)) {
                return names.indexOf(name);
            }
        }
        return -1;
    }

    /** How many cells a row needs. */
    int needed() {
        return 1 + Math.max(Math.max(group, topic), Math.max(partition, offset));
    }

    boolean uses(int column) {
        return column == group || column == topic || column == partition || column == offset;
    }
}
