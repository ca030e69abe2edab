package io.kq.cli.mirror;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.TextTable;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.mirror.MirrorTask;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints mirrors, and the results of their commands. */
record MirrorPrinter(Session session) {

    void list(List<MirrorDescription> mirrors) {
        if (session.format().isJson()) {
            session.printJson(
                    "mirrors", mirrors, (json, mirror) -> summary(json, mirror).endObject());
            return;
        }
        TextTable table =
                new TextTable(
                        "MIRROR",
                        "STATE",
                        "PARTITIONS",
                        "STOPPED",
                        "LAG",
                        "LAG-SECONDS",
                        "PROBLEMS");
        for (MirrorDescription mirror : mirrors) {
            table.row(
                    mirror.name(),
                    mirror.state().name(),
                    number(mirror.partitions().size()),
                    number(mirror.count(MirrorPartition.State.STOPPED)),
                    number(mirror.lag()),
                    seconds(mirror.lagMillis()),
                    number(mirror.problems().size()));
        }
        table.print(session.terminal());
    }

    void describe(MirrorDescription mirror) {
        if (session.format().isJson()) {
            session.terminal()
                    .println(
                            partitions(summary(new JsonText(), mirror), mirror.partitions())
                                    .endObject()
                                    .toString());
            return;
        }
        line(
                "Mirror '"
                        + mirror.name()
                        + "' of cluster "
                        + mirror.sourceClusterId()
                        + " is "
                        + mirror.state()
                        + "."
                        + (mirror.groupsAgeMillis() < 0
                                ? ""
                                : " Its group offsets are "
                                        + seconds(mirror.groupsAgeMillis())
                                        + " s old."));
        table(mirror.partitions());
        mirror.problems().forEach(problem -> line("Problem: " + problem));
    }

    void result(String mirror, MirrorTask task) {
        if (session.format().isJson()) {
            JsonText json = new JsonText().beginObject();
            json.name("mirror").value(mirror).name("summary").value(task.summary());
            json.name("differences").array(task.differences(), json::value);
            json.name("warnings").array(task.warnings(), json::value);
            json.name("unchecked").array(task.unchecked(), json::value);
            session.terminal().println(partitions(json, task.partitions()).endObject().toString());
            return;
        }
        line(task.summary());
        task.differences().forEach(difference -> line("  " + difference));
        table(task.partitions());
        task.unchecked().forEach(what -> line("Not checked: " + what));
        task.warnings().forEach(warning -> session.notice("WARNING: " + plain(warning)));
    }

    private void table(List<MirrorPartition> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        TextTable table =
                new TextTable(
                        "TOPIC",
                        "PARTITION",
                        "STATE",
                        "END-OFFSET",
                        "SOURCE-END",
                        "LAG",
                        "LAG-SECONDS");
        Map<String, List<TopicPartition>> byDetail = new LinkedHashMap<>();
        for (MirrorPartition one : partitions) {
            table.row(
                    one.partition().topic(),
                    number(one.partition().partition()),
                    one.state().name(),
                    number(one.endOffset()),
                    number(one.sourceEndOffset()),
                    number(one.lag()),
                    seconds(one.lagMillis()));
            byDetail.computeIfAbsent(one.detail(), detail -> new ArrayList<>())
                    .add(one.partition());
        }
        table.print(session.terminal());
        byDetail.remove("");
        byDetail.forEach((detail, affected) ->
                line(
                        affected.get(0)
                                + (affected.size() > 1
                                        ? " and " + (affected.size() - 1) + " more"
                                        : "")
                                + ": "
                                + detail));
    }

    private static JsonText summary(JsonText json, MirrorDescription mirror) {
        MirrorSelection selection = mirror.selection();
        json.beginObject().name("name").value(mirror.name());
        json.name("state").value(mirror.state().name());
        json.name("sourceClusterId").value(mirror.sourceClusterId());
        json.name("lag").value(mirror.lag()).name("lagMs").value(mirror.lagMillis());
        json.name("groupsAgeMs").value(mirror.groupsAgeMillis());
        json.name("stoppedPartitions").value(mirror.count(MirrorPartition.State.STOPPED));
        json.name("problems").array(mirror.problems(), json::value);
        json.name("selection").beginObject();
        json.name("topics").array(selection.topics(), json::value);
        json.name("excludedTopics").array(selection.excludedTopics(), json::value);
        json.name("groups").array(selection.groups(), json::value);
        json.name("excludedGroups").array(selection.excludedGroups(), json::value);
        json.name("skipped").array(selection.skipped(), part -> json.value(part.name()));
        json.name("keepDeleted").value(selection.keepDeleted());
        return json.name("bytesPerSecond").value(selection.bytesPerSecond()).endObject();
    }

    private static JsonText partitions(JsonText json, List<MirrorPartition> partitions) {
        return json.name("partitions").array(partitions, one -> partition(json, one));
    }

    private static void partition(JsonText json, MirrorPartition one) {
        json.beginObject().name("topic").value(one.partition().topic());
        json.name("partition").value(one.partition().partition());
        json.name("state").value(one.state().name());
        json.name("endOffset").value(one.endOffset());
        json.name("sourceEndOffset").value(one.sourceEndOffset());
        json.name("lag").value(one.lag()).name("lagMs").value(one.lagMillis());
        json.name("detail").value(one.detail()).endObject();
    }

    private void line(String text) {
        session.terminal().println(plain(text));
    }

    /** The source's users choose the names of groups and subjects, and those go to a terminal. */
    static String plain(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }

    private static String number(long value) {
        return value < 0 ? "-" : Long.toString(value);
    }

    private static String seconds(long millis) {
        return number(Math.floorDiv(millis, 1000));
    }
}
