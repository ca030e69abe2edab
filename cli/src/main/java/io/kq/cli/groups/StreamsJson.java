package io.kq.cli.groups;

import io.kq.cli.shell.JsonText;
import io.kq.client.admin.StreamsDescription;
import io.kq.client.admin.StreamsDescription.Member;
import io.kq.client.admin.StreamsDescription.Subtopology;
import io.kq.client.admin.StreamsDescription.Task;
import java.util.List;

/** The field {@code streams} in the JSON of a streams group. */
final class StreamsJson {
    private StreamsJson() {}

    static void write(JsonText json, StreamsDescription streams) {
        json.name("streams").beginObject();
        json.name("status").value(streams.status());
        json.name("statusDetail").value(streams.statusDetail());
        json.name("shutdownRequester").value(streams.shutdownRequester());
        json.name("subtopologies").array(streams.subtopologies(), one -> write(json, one));
        json.name("members").array(streams.members(), one -> write(json, one));
        json.endObject();
    }

    private static void write(JsonText json, Subtopology subtopology) {
        json.beginObject();
        json.name("id").value(subtopology.id());
        json.name("taskCount").value(subtopology.taskCount());
        json.name("sourceTopics").array(subtopology.sourceTopics(), json::value);
        json.name("repartitionTopics").array(subtopology.repartitionTopics(), json::value);
        json.name("changelogTopics").array(subtopology.changelogTopics(), json::value);
        json.endObject();
    }

    private static void write(JsonText json, Member member) {
        json.beginObject();
        json.name("memberId").value(member.memberId());
        json.name("processId").value(member.processId());
        json.name("endpoint").value(member.endpoint());
        tasks(json, "active", member.running().active());
        tasks(json, "standby", member.running().standby());
        tasks(json, "targetActive", member.target().active());
        tasks(json, "targetStandby", member.target().standby());
        json.endObject();
    }

    private static void tasks(JsonText json, String name, List<Task> tasks) {
        json.name(name).array(tasks, task -> json.value(task.toString()));
    }
}
