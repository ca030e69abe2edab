package io.kq.cli.groups;

import io.kq.cli.files.OffsetLines;
import io.kq.cli.groups.KafkaTable.Column;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.protocol.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Prints the new offsets of groups.
 *
 * @param several whether the options could select more than one group. The format depends on this,
 *     and not on how many there are
 */
record ResetPrinter(Session session, ResetOptions options, boolean several) {

    private static final int STREAMS_WIDTH = 30;

    private interface Row {
        void accept(String group, TopicPartition partition, long offset);
    }

    void print(Map<String, SortedMap<TopicPartition, Long>> plans) {
        if (options.export) {
            forEach(plans, this::export);
            if (session.isKafkaTool()) {
                session.terminal().println("");
            }
            return;
        }
        switch (session.format()) {
            case JSON -> session.terminal().println(document(plans));
            case JSONL -> forEach(plans, this::printLine);
            case NAME, TABLE, WIDE -> table(plans);
        }
    }

    private void export(String group, TopicPartition partition, long offset) {
        String named = several ? group : OffsetLines.ANY_GROUP;
        session.terminal()
                .println(
                        session.isKafkaTool()
                                ? OffsetLines.kafkaLine(named, partition, offset)
                                : OffsetLines.line(named, partition, offset));
    }

    private static void forEach(Map<String, SortedMap<TopicPartition, Long>> plans, Row row) {
        plans.forEach((group, plan) ->
                plan.forEach((partition, offset) -> row.accept(group, partition, offset)));
    }

    private String document(Map<String, SortedMap<TopicPartition, Long>> plans) {
        JsonText json = new JsonText();
        if (several) {
            json.beginObject().name("groups").beginArray();
        }
        plans.forEach((group, plan) -> {
            json.beginObject().name("group").value(group);
            json.name("executed").value(options.execute);
            json.name("partitions").beginArray();
            plan.forEach((partition, offset) -> finish(json.beginObject(), partition, offset));
            json.endArray().endObject();
        });
        return (several ? json.endArray().endObject() : json).toString();
    }

    private void printLine(String group, TopicPartition partition, long offset) {
        JsonText json = new JsonText().beginObject();
        if (several) {
            json.name("group").value(group);
        }
        finish(json, partition, offset);
        session.terminal().println(json.toString());
    }

    private static void finish(JsonText json, TopicPartition partition, long offset) {
        json.name("topic").value(partition.topic());
        json.name("partition").value(partition.partition());
        json.name("newOffset").value(offset);
        json.endObject();
    }

    private void table(Map<String, SortedMap<TopicPartition, Long>> plans) {
        int width = session.dialect().is("kafka-streams-groups") ? STREAMS_WIDTH : KafkaTable.NAME;
        KafkaTable table =
                new KafkaTable(
                        List.of(
                                new Column("GROUP", width, true),
                                new Column("TOPIC", width, true),
                                Column.fixed("PARTITION", 10),
                                Column.last("NEW-OFFSET")));
        forEach(
                plans,
                (group, partition, offset) ->
                        table.row(
                                List.of(
                                        group,
                                        partition.topic(),
                                        Integer.toString(partition.partition()),
                                        Long.toString(offset))));
        session.terminal().println("");
        table.print(session.terminal());
    }
}
