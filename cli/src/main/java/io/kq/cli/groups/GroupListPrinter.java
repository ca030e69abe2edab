package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Dialect;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.client.admin.GroupListing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code --list}. */
final class GroupListPrinter {

    private static final int GROUP_WIDTH = 25;

    private static final Set<String> STATES =
            Set.of(
                    "empty",
                    "reconciling",
                    "preparingrebalance",
                    "completingrebalance",
                    "stable",
                    "notready");

    private static final Set<String> KAFKA_ONLY_STATES = Set.of("assigning", "dead");

    private GroupListPrinter() {}

    /**
     * @param states to show, and only these, separated by commas; empty: show them all; null: names
     *     alone
     * @param type whether types are shown
     */
    static void print(
            Session session,
            @Nullable String states,
            boolean type,
            Predicate<GroupListing> filter) {
        Set<String> wanted = states == null ? Set.of() : states(states, session.dialect());
        List<GroupListing> groups =
                session.await(session.admin().listGroups()).stream()
                        .filter(filter)
                        .filter(group ->
                                wanted.isEmpty()
                                        || wanted.contains(group.state().toLowerCase(Locale.ROOT)))
                        .toList();
        Terminal terminal = session.terminal();
        switch (session.format()) {
            case JSON, JSONL -> session.printJson("groups", groups, GroupListPrinter::write);
            case NAME -> groups.forEach(group -> terminal.println(group.group()));
            case WIDE -> table(groups, true, true, GROUP_WIDTH).print(terminal);
            case TABLE -> {
                if (session.dialect().is("kafka-groups")) {
                    withProtocols(groups).print(terminal);
                } else if (states == null && !type) {
                    groups.forEach(group -> terminal.println(group.group()));
                } else {
                    int width =
                            session.dialect().is("kafka-share-groups")
                                            || session.dialect().is("kafka-streams-groups")
                                    ? KafkaTable.NAME
                                    : GROUP_WIDTH;
                    table(groups, type, states != null, width).print(terminal);
                }
            }
        }
    }

    private static KafkaTable table(
            List<GroupListing> groups, boolean type, boolean state, int groupWidth) {
        List<KafkaTable.Column> columns = new ArrayList<>();
        columns.add(new KafkaTable.Column("GROUP", groupWidth, true));
        if (type) {
            columns.add(KafkaTable.Column.fixed("TYPE", 20));
        }
        if (state) {
            columns.add(KafkaTable.Column.fixed("STATE", 20));
        }
        KafkaTable table = new KafkaTable(columns);
        for (GroupListing group : groups) {
            List<String> row = new ArrayList<>(List.of(group.group()));
            if (type) {
                row.add(capitalized(group.type()));
            }
            if (state) {
                row.add(group.state());
            }
            table.row(row);
        }
        return table;
    }

    /** The table of {@code kafka-groups}, whose columns have one width. */
    private static KafkaTable withProtocols(List<GroupListing> groups) {
        int width = groups.stream().mapToInt(group -> group.group().length()).reduce(20, Math::max);
        KafkaTable table =
                new KafkaTable(
                        Stream.of("GROUP", "TYPE", "PROTOCOL")
                                .map(title -> KafkaTable.Column.fixed(title, width))
                                .toList());
        groups.forEach(group ->
                table.row(
                        List.of(
                                group.group(),
                                capitalized(group.type()),
                                GroupFilter.protocol(group))));
        return table;
    }

    static String capitalized(String word) {
        return word.isEmpty()
                ? word
                : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }

    private static Set<String> states(String list, Dialect dialect) {
        Set<String> states =
                Arrays.stream(list.split(","))
                        .map(state -> state.strip().toLowerCase(Locale.ROOT))
                        .filter(state -> !state.isEmpty())
                        .collect(Collectors.toSet());
        for (String state : states) {
            if (!STATES.contains(state)
                    && !(dialect.isKafka() && KAFKA_ONLY_STATES.contains(state))) {
                throw CommandFailure.usage(
                        "--state: '"
                                + state
                                + "' is not Empty, Reconciling, PreparingRebalance,"
                                + " CompletingRebalance, NotReady or Stable");
            }
        }
        return states;
    }

    private static void write(JsonText json, GroupListing group) {
        json.beginObject();
        json.name("group").value(group.group());
        GroupJson.type(json, group);
        json.name("state").value(group.state());
        json.name("coordinatorId").value(group.coordinatorId());
        json.name("memberCount").value(group.memberCount());
        json.endObject();
    }
}
